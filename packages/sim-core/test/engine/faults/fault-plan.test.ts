import { describe, expect, it } from 'vitest';
import { sized } from '../../../../../testing/test-kit.ts';
import { ContractError, runSeed, type Fault, type TraceLine, type WorldView } from '../../../src/index.ts';
import { worldOf } from '../../support/inbox-worlds.ts';
import { ringScenario, withoutFoundRoles } from '../../support/ring.ts';

/** The role `busiest` is the node that has forwarded the most tokens. */
function busiest(view: WorldView): number {
  let best = 0;
  for (let node = 1; node < view.nodeCount; node += 1) {
    if (view.stateOf(node).passed > view.stateOf(best).passed) best = node;
  }
  return best;
}

const spec = { roles: { busiest, second: () => 1, nobody: () => undefined } };

const byRole: Fault[] = [
  { kind: 'crash', at: 300_000, until: 600_000, nodes: ['busiest'] },
  { kind: 'pause', at: 700_000, until: 800_000, nodes: ['busiest'] },
  { kind: 'partition', at: 900_000, until: 1_100_000, groups: [['busiest'], [0, 1, 2, 3, 4]] },
  { kind: 'one-way-partition', at: 1_200_000, until: 1_300_000, from: ['busiest'], to: [] },
  { kind: 'loss', at: 1_400_000, until: 1_500_000, ppm: 300_000, from: ['busiest', 'second'] },
  { kind: 'bit-rot', at: 1_600_000, node: 'second', cellPrefix: '' },
  { kind: 'clock-step', at: 1_700_000, nodes: ['nobody'], stepMicros: 5 },
];

describe('a fault that targets a role', () => {
  const scenario = ringScenario({ tokens: 16, faults: byRole, spec, link: { lossPpm: 20_000 } });

  it("hits the node that has the role when the fault starts, and reports that node's id", () => {
    const { plan, faultsFired } = runSeed(scenario, '1');
    const [crash, pause, partition, oneWay, loss, rot, step] = plan.faults as any[];
    for (const targets of [crash.nodes, pause.nodes, partition.groups[0], oneWay.from]) {
      expect(targets).toEqual([expect.any(Number)]);
    }
    expect(loss.from).toContain(1);
    expect(rot.node).toBe(1);
    // A node that is in two groups belongs to the first one.
    expect(partition.groups[1]).toEqual([0, 1, 2, 3, 4].filter((node) => node !== partition.groups[0][0]));
    expect(faultsFired).toEqual([crash, pause, partition, oneWay, loss, rot]);
    expect(step).toEqual(byRole[6]);
  });

  it('produces the same run if the resolved plan is replayed', () => {
    for (let seed = 0; seed < sized(2, 20); seed += 1) {
      const report = runSeed(scenario, String(seed), { strict: true });
      expect(runSeed(scenario, String(seed), { strict: true, plan: report.plan })).toEqual(withoutFoundRoles(report));
    }
  });

  it('may affect different nodes in different runs', () => {
    const hit = new Set(
      Array.from({ length: 30 }, (_, seed) => JSON.stringify(runSeed(scenario, String(seed)).plan.faults[1])),
    );
    expect(hit.size).toBeGreaterThan(1);
  });

  it('is skipped and counted if no node has the role', () => {
    const idle = ringScenario({ faults: [{ kind: 'crash', at: 100, until: 200, nodes: [0, 'nobody'] }], spec });
    const report = runSeed(idle, '1');
    expect(report.faultsFired).toEqual([]);
    expect(report.coverage).toMatchObject({ 'fault/role-not-played': 1 });
    expect(report.coverage).not.toHaveProperty('fault/crash');
  });

  it('affects a node only once if its id is also listed', () => {
    const twice: Fault = { kind: 'slow-disk', at: 100, nodes: [1, 'second'], extraMicros: 5 };
    expect(runSeed(ringScenario({ faults: [twice], spec }), '1').faultsFired).toEqual([{ ...twice, nodes: [1] }]);
  });
});

describe('an invalid plan', () => {
  const run = (fault: unknown) => (): unknown => runSeed(ringScenario({ faults: [fault as Fault], spec }), '1');

  it('is rejected with a list of valid roles if it targets an unknown role', () => {
    const attempt = run({ kind: 'crash', at: 0, nodes: ['leader'] });
    expect(attempt).toThrow(ContractError);
    expect(attempt).toThrow("unknown node or role 'leader' in plan.faults[0]: expected one of busiest, second, nobody");
  });

  it.each([
    [5, 'unknown node 5 in plan.faults[0]: expected 0 to 4, or a name'],
    [-1, 'is -1; expected a node id or a role'],
    [1.5, 'is 1.5; expected a node id or a role'],
    [NaN, 'is NaN; expected a node id or a role'],
  ])('is rejected if it targets node %s', (node, message) => {
    for (const fault of [
      { kind: 'crash', at: 0, nodes: [node] },
      { kind: 'partition', at: 0, groups: [[0], [node]] },
      { kind: 'bit-rot', at: 0, node, cellPrefix: '' },
    ]) {
      expect(run(fault)).toThrow(ContractError);
      expect(run(fault)).toThrow(message);
    }
  });

  it.each([
    [{ kind: 'crsh', at: 0 }, 'plan.faults[0].kind is "crsh"; expected a known name; did you mean crash?'],
    [{ kind: 'meteor', at: 0 }, 'plan.faults[0].kind is "meteor"; expected one of isolation'],
    [{ kind: 'crash', at: -1, nodes: [0] }, 'plan.faults[0].at is -1; expected microseconds, an integer >= 0'],
    [{ kind: 'crash', at: 0.5, nodes: [0] }, 'plan.faults[0].at is 0.5; expected microseconds, an integer >= 0'],
    [{ kind: 'crash', at: 10, until: 9, nodes: [0] }, 'plan.faults[0].until is 9; expected at least 10 (its "at")'],
    [
      { kind: 'crash', at: 10, until: NaN, nodes: [0] },
      'plan.faults[0].until is NaN; expected microseconds, an integer >= 0',
    ],
  ])('is rejected before the run starts: %j', (fault, message) => {
    expect(run(fault)).toThrow(ContractError);
    expect(run(fault)).toThrow(message);
  });

  it('causes a scenario error rather than a violation if a role resolver throws', () => {
    const broken = (): never => {
      throw new TypeError('resolver');
    };
    const roles = { broken };
    const scenario = ringScenario({ faults: [{ kind: 'crash', at: 0, nodes: ['broken'] }], spec: { roles } });
    expect(() => runSeed(scenario, '1')).toThrow(TypeError);
  });
});

describe('removing one fault', () => {
  /** Returns all events except the fault's own. Omits event indexes, because the fault's events shift them. */
  function traceOf(faults: readonly Fault[], kind: string): unknown[] {
    const lines: unknown[] = [];
    const trace = (line: TraceLine): void => {
      if (line.type !== kind) lines.push({ ...line, i: 0 });
    };
    runSeed(ringScenario({ tokens: 4, faults }), '3', { trace });
    return lines;
  }

  it('changes only events that depend on it, even among simultaneous events', () => {
    // The ring's timers fire at multiples of 100,000, so the order of simultaneous events matters.
    const others: Fault[] = Array.from({ length: 10 }, (_, i) => ({
      kind: 'crash',
      at: 100_000 + i * 200_000,
      until: 200_000 + i * 200_000,
      nodes: [i % 5],
    }));
    const harmless: Fault = { kind: 'clock-step', at: 50_000, until: 1_000_000, nodes: [0], stepMicros: 1 };
    const without = traceOf(others, 'clock-step');
    expect(without.length).toBeGreaterThan(1_000);
    expect(traceOf([harmless, ...others], 'clock-step')).toEqual(without);
  });
});

it.each([
  ['has started', 1],
  ['is about to start in the same microsecond', 0],
])('a fault that %s can be ended early', (_when, waitMicros) => {
  const world = worldOf();
  world.runUntil(1_000);
  const position = world.faults.add({ kind: 'crash', nodes: [0], at: world.nowMicros, until: 9_000 } as Fault);
  if (waitMicros > 0) world.runUntil(world.nowMicros + waitMicros);
  world.faults.endEarly(position, 2_000);
  world.runUntil(1_500);
  expect(world.view.isUp(0)).toBe(false);
  world.runUntil(2_500);
  expect(world.view.isUp(0)).toBe(true);
});
