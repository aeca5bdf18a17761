import { describe, expect, it } from 'vitest';
import { runSeed, Timeline, type Fault, type Plan } from '../../src/index.ts';
import { ringScenario } from '../support/ring.ts';

const FAULTS: readonly Fault[] = [
  { kind: 'crash', at: 300_000, until: 450_000, nodes: [2] },
  { kind: 'isolation', at: 400_000, until: 900_000, nodes: [1] },
  { kind: 'kill', at: 500_000, until: 1_100_000, nodes: [3] },
  { kind: 'crash', at: 1_200_000, until: 1_300_000, nodes: [0] },
];
const scenario = ringScenario({ tokens: 16, faults: FAULTS });
const UNTIL = 1_500_000;
const timeline = new Timeline(scenario, '5', { untilMicros: UNTIL });
const { plan } = timeline;

const CHANGES: readonly (readonly [name: string, change: Partial<Plan>])[] = [
  ['an earlier fault is left out', { faults: FAULTS.slice(1) }],
  ['a later fault is left out', { faults: FAULTS.slice(0, 3) }],
  ['a fault in between is left out', { faults: FAULTS.filter((_, position) => position !== 2) }],
  ['a node crashes', { faults: [...FAULTS, { kind: 'crash', at: 1_000_001, until: 1_100_000, nodes: [4] }] }],
  ['a fault comes first', { faults: [{ kind: 'pause', at: 1_000_000, until: 1_100_000, nodes: [4] }, ...FAULTS] }],
  ['random numbers change', { reseed: { atMicros: 1_000_000, seed: 'x' } }],
  ['nothing changes', {}],
];

describe('a branched timeline matches one built from scratch when', () => {
  it.each(CHANGES)('%s', (_, change) => {
    const changed = { ...plan, ...change };
    const branch = timeline.withPlan(changed);
    expect(branch.fingerprint).toBe(runSeed(scenario, '5', { plan: changed, untilMicros: UNTIL }).fingerprint);
    const fresh = new Timeline(scenario, '5', { plan: changed, untilMicros: UNTIL });
    expect(branch.firstDifference(fresh)).toBeUndefined();
    for (const index of [50, 1_000, fresh.totalEvents]) expect(branch.eventAt(index)).toEqual(fresh.eventAt(index));
    expect(branch.withPlan(plan).fingerprint).toBe(timeline.fingerprint);
  });

  it('a message is lost', () => {
    const on = timeline.eventAt(0).lines.find(({ kind, from, to }) => kind === 'send' && from !== to);
    for (const occurrence of [1, 50, 200]) {
      const name = `${on!.from}>${on!.to} ${on!.type} #${occurrence}`;
      const changed: Plan = { ...plan, interventions: [{ on: name, action: 'drop' }] };
      const branch = timeline.withPlan(changed);
      const expected = runSeed(scenario, '5', { plan: changed, untilMicros: UNTIL });
      expect(expected.unmatchedInterventions).toEqual([]);
      expect(branch.fingerprint).toBe(expected.fingerprint);
    }
  });
});
