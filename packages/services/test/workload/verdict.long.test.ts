/** Coding style must not affect a verdict. */
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import * as pairs from '../fixtures/verdict/pairs.sim.ts';

it('a comment does not matter', async () => {
  for (const scenario of pairs.comment) {
    const { gaps } = await runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
    expect(gaps.map(({ text }) => text).join()).toContain(
      "The step 'read' requests GET ledger/dis/*, which never succeeds",
    );
  }
});

// To find new seeds, call runCampaign({ scenario, seeds: firstSeeds(40), bail: true }).
it.each([
  ['the location or wording of a throw', pairs.thrown, '2', 'step read'],
  ['an extra assertion', pairs.assertions, '2', 'step read'],
  ['the name of a route', pairs.route, '2', 'process/answers: shop does not answer POST /products/'],
  ['an unrelated timer', pairs.timer, '1', 'process/calls-end: poller waits forever'],
  ['a gateway in front of the service', pairs.gateway, '2', 'finalCheck'],
])('%s does not matter', async (_what, scenarios, seed, finding) => {
  for (const scenario of scenarios) {
    const [violation] = (await callFromEventLoop(() => runSeed(scenario, seed))).violations;
    expect(violation?.title ?? violation?.property).toContain(finding);
  }
});
