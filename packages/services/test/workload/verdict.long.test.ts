/** Coding style must not affect a verdict. */
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { callFromEventLoop, runSeed, type Scenario } from '@barksim/sim-core';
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

async function isFound(scenario: Scenario, seed: string, finding: string): Promise<boolean> {
  const [violation] = (await callFromEventLoop(() => runSeed(scenario, seed))).violations;
  return (violation?.title ?? violation?.property ?? '').includes(finding);
}

// The assertion sends a request, so a seed gives another run than it does without it.
it('an extra assertion does not hide a failure', async (context) => {
  await seeds.replay(context, 'an extra assertion', {
    isShownBy: (candidate) => isFound(pairs.extraAssertion!, candidate, 'step read'),
    candidates: () => seedsBelow(200),
  });
});

it.for([
  ['the location or wording of a throw', pairs.thrown, 'step read'],
  ['the name of a route', pairs.route, 'process/answers: shop does not answer POST /products/'],
  ['an unrelated timer', pairs.timer, 'process/calls-end: poller waits forever'],
  ['a gateway in front of the service', pairs.gateway, 'finalCheck'],
] as const)('%s does not matter', async ([what, scenarios, finding], context) => {
  // Search with only one variant, or a rewrite would skip the seeds on which they disagree.
  const [first, ...others] = scenarios;
  const seed = await seeds.replay(context, what, {
    isShownBy: (candidate) => isFound(first!, candidate, finding),
    candidates: () => seedsBelow(200),
  });
  for (const scenario of others) expect(await isFound(scenario, seed, finding)).toBe(true);
});
