/** A change of style does not change a verdict. */
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../../test-kit.ts';
import { assertHolds } from '../../src/index.ts';
import * as pairs from './verdict/pairs.sim.ts';

it.each([
  ['a comment', pairs.comment, "The step 'read' requests GET ledger/dis/*, which never succeeds"],
  ['the place and the words of a throw', pairs.thrown, 'Violation step read'],
  ['one more assertion', pairs.assertions, 'Violation step read'],
  ['the name of a route', pairs.route, 'process/answers: shop does not answer POST /products/'],
  ['an unrelated timer', pairs.timer, 'process/calls-end: poller waits forever'],
  ['a gateway in front of the service', pairs.gateway, 'Violation finalCheck'],
])('%s does not matter', async (_what, scenarios, message) => {
  const options = { seeds: 40, shrink: false, failures: temporaryFolder('verdict-') };
  for (const scenario of scenarios) await expect(assertHolds(scenario, options)).rejects.toThrow(message);
});
