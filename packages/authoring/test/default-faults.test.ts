/** Tests the default faults for state machines, the assumptions that limit them, and what barksim says about both. */
import { learnAndDraw, runSeed, Timeline, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { searchSeeds, SLOW } from '../../../testing/test-kit.ts';
import { always, defineScenario, MILLISECOND, program, SECOND, type Node, type ScenarioOptions } from '../src/index.ts';

type Options = Partial<ScenarioOptions<any, any>>;

/** Pings its peers ten times a second. */
function pinger(readClock: (node: Node<any>) => number) {
  return program({
    start(node: Node<{ type: 'ping' }>) {
      node.after('100ms', 'tick');
      return { readingMicros: readClock(node) };
    },
    timers: {
      tick(state, node) {
        state.readingMicros = readClock(node);
        node.sendToPeers({ type: 'ping' });
        node.after('100ms', 'tick');
      },
    },
    on: { ping() {} },
  });
}

const onWallClock = pinger((node) => node.clock.wall());
const onMonotonicClock = pinger((node) => node.clock.monotonic());

function scenarioOf(options: Options = {}, server = onWallClock): Scenario {
  return defineScenario<any>({ name: 'pings', nodes: { server: [3, server] }, ...options });
}

function drawPlans(scenario: Scenario): (readonly Fault[])[] {
  return Array.from({ length: 300 }, (_, seed) => learnAndDraw(scenario, String(seed)).faults);
}

const kindsOf = (scenario: Scenario) =>
  new Set(drawPlans(scenario).flatMap((faults) => faults.map(({ kind }) => kind)));

/** Returns how far a fault moves a node's wall clock. */
function shiftOf(fault: Fault, node: number): number {
  if (fault.kind === 'clock-step' && fault.nodes.includes(node)) return fault.stepMicros;
  const drifts = fault.kind === 'clock-drift' && fault.nodes.includes(node) && fault.clock !== 'monotonic';
  return drifts ? ((fault.until! - fault.at) * fault.driftPpm) / 1_000_000 : 0;
}

describe('by default, a state machine', () => {
  it('gets everything that happens to healthy machines and networks', () => {
    const network = ['loss', 'duplication', 'reorder', 'late-delivery', 'one-way-partition', 'partial-partition'];
    const machines = ['crash', 'kill', 'pause', 'clock-step', 'clock-drift', 'clock-reset'];
    expect([...kindsOf(scenarioOf())]).toEqual(expect.arrayContaining([...network, ...machines]));
  });

  it('gets clock steps even if it only reads its wall clock after a fault', () => {
    expect(kindsOf(scenarioOf({}, onMonotonicClock))).toContain('clock-step');
  });

  it('gets clock resets if it is a low-level program too', () => {
    const start = () => ({});
    const server = { kind: 'idle', messageTypes: [], timerTypes: [], start, onMessage() {}, onTimer() {} };
    expect(kindsOf(scenarioOf({ nodes: { server: [3, server] } }))).toContain('clock-reset');
  });

  it('gets late messages from before a restart, but only if it may be restarted', () => {
    const keepsUptime = (options: Options): boolean =>
      drawPlans(scenarioOf(options)).some((faults) => faults.some((fault) => 'keepsUptime' in fault));
    expect([keepsUptime({}), keepsUptime({ faults: { except: ['crash', 'kill'] } })]).toEqual([true, false]);
  });

  it('gets such messages on several servers, which restart one by one', () => {
    const plans = drawPlans(scenarioOf()).filter((faults) => faults.some((fault) => 'keepsUptime' in fault));
    expect(plans).not.toEqual([]);
    for (const faults of plans) {
      const kills = faults.filter((fault) => fault.kind === 'kill');
      const restarted = kills.flatMap(({ nodes }) => (nodes.length === 1 ? nodes : []));
      expect(new Set(restarted)).toEqual(new Set([0, 1, 2]));
    }
  });

  it('gets clocks that drift apart as fast as its bound allows', () => {
    const plans = drawPlans(scenarioOf({ faults: { atMost: { clockDriftPpm: 200 } } }));
    const rates = plans.map((faults) =>
      faults.flatMap((fault) => (fault.kind === 'clock-drift' && fault.at === 0 ? [fault.driftPpm] : [])),
    );
    expect(rates).toContainEqual([200, -200]);
  });

  it('gets one lasting partition at a time in a calm run', () => {
    const calmRuns = drawPlans(scenarioOf({ duration: '10s' })).filter((_, seed) => seed % 6 === 5);
    const series = calmRuns.map((faults) =>
      faults.filter((fault) => fault.kind === 'one-way-partition' || fault.kind === 'partial-partition'),
    );
    expect(Math.max(...series.map(({ length }) => length))).toBe(4);
    for (const partitions of series)
      for (const [position, { at, until }] of partitions.entries()) {
        expect(until! - at).toBeGreaterThanOrEqual(SECOND);
        expect(until).toBeLessThanOrEqual(partitions[position + 1]?.at ?? Infinity);
      }
  });

  it('never reads a negative time', SLOW, () => {
    const checks = [always('positive', ({ server }) => server.every(({ state }: any) => state.readingMicros >= 0))];
    const scenario = scenarioOf({ checks });
    for (let seed = 0; seed < 100; seed += 1) expect(runSeed(scenario, String(seed)).violations).toEqual([]);
  });

  it('never loses a server', () => expect(kindsOf(scenarioOf())).not.toContain('lost-member'));
});

describe('a declared assumption', () => {
  it('on clock skew is reached, and holds for any subset of the faults', () => {
    const spreads = drawPlans(scenarioOf({ faults: { atMost: { clockSkew: '250ms' } } })).map((faults) => {
      const totalOf = (node: number, sign: number): number =>
        faults.reduce((sum, fault) => sum + Math.max(0, sign * shiftOf(fault, node)), 0);
      const furthest = (sign: number): number => Math.max(...[0, 1, 2].map((node) => totalOf(node, sign)));
      return furthest(1) + furthest(-1);
    });
    expect(Math.max(...spreads)).toBe(250 * MILLISECOND);
  });

  it('on clock drift is reached, and holds because drifts never overlap', () => {
    const rates = drawPlans(scenarioOf({ faults: { atMost: { clockDriftPpm: 200 } } })).flatMap((faults) => {
      const drifts = faults.filter((fault) => fault.kind === 'clock-drift');
      return drifts.flatMap(({ at, nodes }) =>
        nodes.map((node) => {
          const active = drifts.filter((each) => each.nodes.includes(node) && each.at <= at && at < each.until!);
          return active.reduce((sum, { driftPpm }) => sum + driftPpm, 0);
        }),
      );
    });
    expect([Math.min(...rates), Math.max(...rates)]).toEqual([-200, 200]);
  });

  it('on lost servers removes that many', () => {
    const lost = drawPlans(scenarioOf({ faults: { atMost: { lost: 1 } } })).map(
      (faults) => faults.flatMap((fault) => (fault.kind === 'lost-member' ? fault.nodes : [])).length,
    );
    expect(new Set(lost)).toEqual(new Set([0, 1]));
  });

  it('on ordered messages holds under all default faults', SLOW, () => {
    const counter = program({
      start(node: Node<{ type: 'count'; sentMicros: number }>) {
        node.after('20ms', 'tick');
        return { latestMicros: [0, 0, 0], isOrdered: true };
      },
      timers: {
        tick(_state, node) {
          node.sendToPeers({ type: 'count', sentMicros: node.clock.monotonic() });
          node.after('20ms', 'tick');
        },
      },
      on: {
        count(state, { sentMicros }, from) {
          state.isOrdered &&= sentMicros >= state.latestMicros[from]!;
          state.latestMicros[from] = sentMicros;
        },
      },
    });
    const scenario = scenarioOf({
      nodes: { server: [3, counter] },
      duration: '2s',
      faults: { except: ['clock-reset'], orderedMessages: true },
      checks: [always('ordered', ({ server }: any) => server.every(({ state }: any) => state.isOrdered))],
    });
    for (let seed = 0; seed < 100; seed += 1) expect(runSeed(scenario, String(seed)).violations).toEqual([]);
  });

  it('on ordered messages belongs in `faults`', () => {
    expect(() => scenarioOf({ network: { fifo: true } as never })).toThrow('faults: { orderedMessages: true }');
  });

  it('is refused if no fault would test it', () => {
    expect(() => scenarioOf({ faults: { kinds: ['crash'], atMost: { lost: 1 } } })).toThrow('has no effect');
  });

  it.each([
    [{ clockSkew: 250 }, "a duration with a unit, such as '250ms'"],
    [{ clockDriftPpm: 0.01 }, 'in parts per million'],
    [{ lost: 3 }, 'no group of your own servers has more than 3'],
  ])('such as %o is refused', (atMost, message) => {
    expect(() => scenarioOf({ faults: { atMost: atMost as never } })).toThrow(message);
  });
});

it.each([
  ['crash', true],
  ['kill', false],
] as const)('with `clock-reset`, a monotonic clock starts over after a %s: %s', (kind, startsOver) => {
  const faults: Fault[] = [
    { kind: 'clock-reset', nodes: [0], at: 0 },
    { kind, nodes: [0], at: SECOND, until: 2 * SECOND },
  ];
  const isBehind = ({ server: [first, second] }: any) => first.clockMicros < second.clockMicros;
  const scenario = scenarioOf({ faults, checks: [always('same uptime', (nodes) => !isBehind(nodes))] });
  expect(runSeed(scenario, '0').violations.length > 0).toBe(startsOver);
});

describe('listing `lost-member` without a limit', () => {
  it('loses one server', () => {
    const lost = drawPlans(scenarioOf({ faults: ['lost-member'] })).flat();
    expect(new Set(lost.map((fault) => fault.kind === 'lost-member' && fault.nodes.length))).toEqual(new Set([1]));
  });

  it('is refused if no server would be left', () => {
    expect(() => scenarioOf({ nodes: { server: onWallClock }, faults: ['lost-member'] })).toThrow('add nodes');
  });
});

it('a lost server stays down', async () => {
  const checks = [always('all are up', ({ server }, { view }) => view.nowMicros < 9 * SECOND || server.every(isUp))];
  const scenario = scenarioOf({ faults: { atMost: { lost: 1 } }, checks });
  const { plan } = await searchSeeds(
    (seed) => runSeed(scenario, seed),
    ({ violations }) => violations.length > 0,
  );
  expect(plan.faults.map(({ kind }) => kind)).toContain('lost-member');
});

it('a server is still lost after a checkpoint has been restored', () => {
  const scenario = scenarioOf({ duration: '1s', faults: [{ kind: 'lost-member', nodes: [1], at: 200 * MILLISECOND }] });
  const timeline = new Timeline(scenario, '0', { checkpointEvery: 5 });
  const { view } = timeline.worldAt(timeline.totalEvents);
  expect([0, 1, 2].map((node) => view.isLost(node))).toEqual([false, true, false]);
});

function isUp(node: { readonly isUp: boolean }): boolean {
  return node.isUp;
}

it.each<[Options, string]>([
  [{ faults: { except: ['crash'] } }, 'clocks that start over at a reboot (they need `crash`)'],
  [{}, 'a server that never returns (set `faults.atMost.lost`)'],
  [{ faults: { orderedMessages: true } }, 'reordering, very late messages (`orderedMessages` is set)'],
  [{ faults: { except: ['duplication'] } }, 'duplicates (excluded in `faults`)'],
  [{ nodes: { server: onWallClock, backup: onWallClock }, faults: { on: ['server'] } }, 'crashes of backup (not in'],
  [{ faults: ['crash'] }, 'power losses (run more seeds); kills, pauses,'],
])('a pass with %o says what it did not try: %s', (options, expected) => {
  const scenario = scenarioOf(options);
  scenario.learning!.learn();
  expect(scenario.describeUntried!({})).toContain(expected);
});

it('a pass without a scenario file only lists faults that the user can turn on', () => {
  const scenario = scenarioOf({ faults: ['crash'] });
  expect(Object.assign(scenario, { configuredBy: 'options' }).describeUntried!({})).toContain('(not in --faults)');
});

it.each<[Options['faults'], string]>([
  [{ except: ['call-fault'] }, 'failed writes (excluded in `faults`)'],
  [['crash', 'kill'], 'failed writes (not in `faults`)'],
  [{ atomicFirstBoot: true }, 'faults in a first boot (excluded in `faults`)'],
  [{ budget: { limits: [], allows: () => false } }, 'some faults in a first boot (limited by `faults.budget`)'],
])('a pass with %o lists the disk faults that it did not try: %s', (faults, expected) => {
  const store = pinger(({ disk }) => {
    disk.cell('ticks').write(1);
    return 0;
  });
  const scenario = scenarioOf({ faults, duration: '1s' } as Options, store);
  const coverages = Array.from({ length: 10 }, (_, seed) => runSeed(scenario, String(seed)).coverage);
  expect(scenario.describeUntried!(Object.assign({}, ...coverages))).toContain(expected);
});

it.each([
  ['fail', 'power losses, kills, pauses,'],
  ['kill', 'power losses, pauses,'],
  ['crash', 'kills, pauses,'],
] as const)('after a call fault with the action %s, a pass has not tried %s', (action, untried) => {
  const scenario = scenarioOf();
  const faults: Fault[] = [{ kind: 'call-fault', nodes: [0], action, at: 0, until: SECOND }];
  const { coverage } = runSeed(scenario, '0', { plan: { settings: null, faults } });
  expect(scenario.describeUntried!(coverage)).toMatch(new RegExp(`^${untried}`));
});

it.each<[Options, Partial<Fault>, string | undefined]>([
  [{}, { kind: 'clock-step', stepMicros: SECOND }, "faults: { atMost: { clockSkew: '250ms' } }"],
  [{}, { kind: 'clock-drift', driftPpm: -80_000 }, 'faults: { atMost: { clockDriftPpm: 200 } }'],
  [{ faults: { atMost: { clockSkew: '1s' } } }, { kind: 'clock-step', stepMicros: SECOND }, 'stay within your'],
  [{}, { kind: 'duplication' }, "faults: { except: ['duplication'] }"],
  [{}, { kind: 'call-fault', fromBoot: true, at: 0 }, 'faults: { atomicFirstBoot: true }'],
  [{}, { kind: 'crash' }, undefined],
  [{ faults: ['duplication'] }, { kind: 'duplication' }, undefined],
])('with %o, a failure that needs %o suggests %s', (options, fault, option) => {
  const lines = scenarioOf(options).describeAssumptions!({ settings: null, faults: [fault as Fault] }, () => false);
  expect(lines.slice(-1)).toEqual(option === undefined ? [] : [expect.stringContaining(option)]);
});

it('a failure that needs reordering suggests ordered messages, whatever its faults are', () => {
  const lines = scenarioOf().describeAssumptions!({ settings: null, faults: [] }, () => true);
  expect(lines.at(-1)).toBe('faults: { orderedMessages: true }');
});
