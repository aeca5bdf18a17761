/** Coding style must not affect a verdict. */
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../../testing/stored-runs.ts';
import * as pairs from '../fixtures/verdict/pairs.sim.ts';

it('a comment does not matter', async () => {
  for (const scenario of pairs.comment) {
    const { gaps } = await runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
    expect(gaps.map(({ text }) => text).join()).toContain(
      "The step 'read' requests GET ledger/dis/*, which never succeeds",
    );
  }
});

const seeds = new StoredRuns<string>(new URL('golden/verdict-seeds.json', import.meta.url));

it.for([
  ['the location or wording of a throw', pairs.thrown, 'step read'],
  ['an extra assertion', pairs.assertions, 'step read'],
  ['the name of a route', pairs.route, 'process/answers: shop does not answer POST /products/'],
  ['an unrelated timer', pairs.timer, 'process/calls-end: poller waits forever'],
  ['a gateway in front of the service', pairs.gateway, 'finalCheck'],
] as const)('%s does not matter', async ([what, scenarios, finding], context) => {
  async function isShownBy(seed: string): Promise<boolean> {
    for (const scenario of scenarios) {
      const [violation] = (await callFromEventLoop(() => runSeed(scenario, seed))).violations;
      if (!(violation?.title ?? violation?.property ?? '').includes(finding)) return false;
    }
    return true;
  }
  await seeds.replay(context, what, { isShownBy, candidates: () => seedsBelow(200) });
});
