import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN } from '../../../../../testing/test-kit.ts';
import { damagedBy } from '../../../src/engine/faults/fault-budget.ts';
import {
  FAULT_DEFINITIONS,
  findFaultDefinition,
  runSeed,
  type Fault,
  type FaultBudget,
  type FaultKind,
  type RunReport,
} from '../../../src/index.ts';
import { ringScenario, withoutFoundRoles } from '../../support/ring.ts';

/** Allows damage to two of the nodes 0 to 2, and none to node 3. Node 4 is unlimited. */
const budget: FaultBudget = {
  limits: [
    { nodes: [0, 1, 2], mostDamaged: 2 },
    { nodes: [3], mostDamaged: 0 },
  ],
};

const DAMAGING: readonly FaultKind[] = [
  'wipe-disk',
  'rollback-disk',
  'sync-lies',
  'sync-fails',
  'bit-rot',
  'misdirected-write',
];

const target = fc.oneof(fc.integer({ min: 0, max: 4 }), fc.constantFrom('second', 'last', 'nobody'));
const anyFault: fc.Arbitrary<Fault> = fc
  .record({
    kind: fc.constantFrom<FaultKind>(...DAMAGING, 'crash', 'pause'),
    at: fc.integer({ min: 0, max: 900_000 }),
    length: fc.integer({ min: 1, max: 300_000 }),
    nodes: fc.uniqueArray(target, { minLength: 1, maxLength: 3 }),
  })
  .map(({ kind, at, length, nodes }): Fault => {
    if (kind === 'bit-rot') return { kind, at, until: at + length, node: nodes[0] as number };
    if (kind === 'misdirected-write') return { kind, at, until: at + length, nodes, ppm: 1_000_000 };
    return { kind, at, until: at + length, nodes } as Fault;
  });

const roles = { second: () => 1, last: () => 4, nobody: () => undefined };

function run(faults: readonly Fault[], spec: object = { budget }): RunReport {
  return runSeed(ringScenario({ tokens: 4, faults, spec: { roles, ...spec } }), '1', { untilMicros: 1_500_000 });
}

const resolved = (fault: Fault) => ({ fault, effect: findFaultDefinition(fault.kind)! });

const damagedIn = (report: RunReport): number[] => [
  ...new Set(report.faultsFired.flatMap((fault) => [...damagedBy(resolved(fault))])),
];

describe('a budget', () => {
  it('holds for any faults in any order, including faults on roles', async () => {
    await fc.assert(
      fc.property(fc.array(anyFault, { maxLength: 12 }), (faults) => {
        const report = run(faults);
        const damaged = damagedIn(report);
        expect(damaged.filter((node) => node <= 2).length).toBeLessThanOrEqual(2);
        expect(damaged).not.toContain(3);
        // All other faults start.
        const harmless = faults.filter(
          ({ kind, ...rest }) =>
            (kind === 'crash' || kind === 'pause') &&
            !(rest as unknown as { nodes: unknown[] }).nodes.includes('nobody'),
        );
        expect(report.faultsFired.filter(({ kind }) => kind === 'crash' || kind === 'pause')).toHaveLength(
          harmless.length,
        );
        // A replay of the report's plan skips the same faults.
        expect(
          withoutFoundRoles(
            runSeed(ringScenario({ tokens: 4, faults: [], spec: { roles, budget } }), '1', {
              untilMicros: 1_500_000,
              plan: report.plan,
            }),
          ),
        ).toEqual(withoutFoundRoles(report));
      }),
      { numRuns: IS_LONG_RUN ? 60 : 12, seed: 20 },
    );
  });

  it('allows more damage to a damaged node, but not to a third one', () => {
    const faults: Fault[] = [
      { kind: 'wipe-disk', at: 100, nodes: [0] },
      { kind: 'bit-rot', at: 200, until: 300, node: 'second' },
      { kind: 'sync-lies', at: 400, until: 900, nodes: [0, 2] },
      { kind: 'wipe-disk', at: 500, until: 600, nodes: [0, 1] },
      { kind: 'rollback-disk', at: 700, until: 800, nodes: [3] },
      { kind: 'wipe-disk', at: 800, nodes: [4] },
    ];
    const report = run(faults);
    expect(report.faultsFired.map(({ at }) => at)).toEqual([100, 200, 500, 800]);
    expect(report.coverage).toMatchObject({
      'fault/vetoed-by-budget': 2,
      'unfired/sync-lies': 1,
      'unfired/rollback-disk': 1,
    });
    expect(run(faults, {}).faultsFired).toHaveLength(faults.length);
  });

  it('protects the last copy, as the scenario defines it', () => {
    const spares: FaultBudget = {
      limits: [],
      losesLastCopy: (_view, damaged) => damaged.includes(0) && damaged.includes(1),
    };
    const faults: Fault[] = [
      { kind: 'wipe-disk', at: 100, nodes: [0] },
      { kind: 'wipe-disk', at: 200, nodes: [1] },
      { kind: 'wipe-disk', at: 300, nodes: [2] },
    ];
    expect(run(faults, { budget: spares }).faultsFired.map(({ at }) => at)).toEqual([100, 300]);
  });

  it('counts faults that damage durable data', () => {
    const counted = FAULT_DEFINITIONS.filter((definition) => definition.damagesDurable !== undefined).map(
      ({ kind }) => kind,
    );
    expect([...counted].sort()).toEqual([...DAMAGING].sort());
  });
});
