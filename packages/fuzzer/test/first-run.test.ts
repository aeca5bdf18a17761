import { NO_FAULTS, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { verdictOf } from '../src/campaign/campaign-result.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { withCampaignGaps } from '../src/rules/campaign-gaps.ts';
import { firstSeeds } from '../src/seeds/seed-sequence.ts';
import { tokenRing } from './support/token-ring.mjs';

/** The ring with one more check, after its first millisecond. */
function withDeadline(deadline: { check(): string | undefined; applies?(): boolean }): Scenario {
  return {
    ...tokenRing,
    build: (plan, bug) => ({
      ...tokenRing.build(plan, bug),
      deadlines: [{ property: 'ring/late', atMicros: 1_000, expected: 'it holds', ...deadline }],
    }),
  };
}

describe('the run without faults', () => {
  it('does not count in a campaign that it lets go on', async () => {
    const result = await runCampaign({ scenario: withDeadline({ check: () => undefined }), seeds: firstSeeds(3) });
    expect(result).toMatchObject({ seedsRun: 3, endedBy: 'seeds', tested: { checks: { 'ring/late': 3 } } });
  });

  it('ends the campaign with its violation, whose plan has no faults', async () => {
    const result = await runCampaign({ scenario: withDeadline({ check: () => 'wrong' }), seeds: firstSeeds(3) });
    expect(result).toMatchObject({ endedBy: 'first-run', failures: [{ seed: NO_FAULTS }] });
    expect(result.failures[0]!.failure!.plan.faults).toEqual([]);
  });
});

it('a check that never ran counts against the whole campaign, but not against a shard', async () => {
  const scenario = withDeadline({ check: () => undefined, applies: () => false });
  const shard = await runCampaign({ scenario, seeds: firstSeeds(3), isShard: true });
  expect(verdictOf(shard)).toBe('pass');
  expect(withCampaignGaps(scenario, shard).gaps).toMatchObject([{ rule: 'checks/run', subject: 'ring/late' }]);
  expect(verdictOf(await runCampaign({ scenario, seeds: firstSeeds(3) }))).toBe('untested');
});
