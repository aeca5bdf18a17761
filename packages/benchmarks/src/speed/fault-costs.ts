/**
 * Measures the cost of each family of faults. Faults that have ended must cost nothing.
 *
 * Each case runs five Raft nodes and three clients without properties. The measurement starts after one second, when
 * the cluster has recovered from faults that have ended.
 */
import { makeRaftBench } from '@barksim/scenarios';
import {
  MILLISECOND,
  SECOND,
  type World,
  WorldSource,
  withGuards,
  type Fault,
  type FaultFamily,
  type Scenario,
  type WorldSpec,
} from '@barksim/sim-core/internal';
import { measure, type Case, type Measured } from '../stopwatch.ts';
import { withoutProperties } from './engine-cases.ts';

/** Start of the measurement. */
const SETTLED_MICROS = SECOND;
const RUN_MICROS = 60 * SECOND;

const RAFT_NODES = [0, 1, 2, 3, 4];
const ALL_NODES = [...RAFT_NODES, 5, 6, 7];

type Window = Pick<Fault, 'at'> & { readonly until?: number };

/** Mild faults that keep the cluster working. The benchmark measures the engine, not Raft's recovery. */
function faultsOf(family: FaultFamily, window: Window): Fault[] {
  switch (family) {
    case 'links':
      return [
        { kind: 'burst-loss', ...window, enterPpm: 2_000, leavePpm: 200_000 },
        { kind: 'duplication', ...window, ppm: 10_000, spreadMicros: 5 * MILLISECOND },
        { kind: 'reorder', ...window, ppm: 10_000, windowMicros: 5 * MILLISECOND },
        { kind: 'replay', ...window, ppm: 2_000, afterMicros: 2 * SECOND },
        { kind: 'corruption', ...window, ppm: 2_000 },
        { kind: 'bandwidth', ...window, bytesPerSecond: 10_000_000 },
      ];
    case 'partitions':
      return [
        { kind: 'partial-partition', ...window, pairs: [[3, 4]] },
        { kind: 'one-way-partition', ...window, from: [2], to: [7] },
      ];
    case 'processes':
      return [
        { kind: 'slow-node', ...window, nodes: [4], handlerMicros: 20 },
        { kind: 'gray-failure', ...window, nodes: [3], from: [7] },
      ];
    case 'clocks':
      return [
        { kind: 'clock-drift', ...window, nodes: ALL_NODES, driftPpm: 200 },
        { kind: 'clock-jitter', ...window, nodes: ALL_NODES, amplitudeMicros: 50 },
      ];
    case 'disks':
      return [
        { kind: 'slow-disk', ...window, nodes: RAFT_NODES, extraMicros: 200 },
        {
          kind: 'disk-latency',
          ...window,
          nodes: RAFT_NODES,
          writeDelay: { kind: 'uniform', minMicros: 1, maxMicros: 20 },
        },
        { kind: 'sync-lies', ...window, nodes: [4], ppm: 10_000 },
      ];
    case 'load':
      return [{ kind: 'slow-service', ...window, nodes: RAFT_NODES, percent: 150 }];
  }
}

const FAMILIES: readonly FaultFamily[] = ['links', 'partitions', 'processes', 'clocks', 'disks', 'load'];

export interface FaultCost {
  readonly name: string;
  readonly nanosPerEvent: number;
  /** Relative to the run without faults. */
  readonly ratio: number;
}

export function measureFaultCosts(turns: number, runMicros = RUN_MICROS): FaultCost[] {
  const calm = withoutProperties(makeRaftBench(0));
  const loaded = withCapacity(calm);
  // Load faults need nodes with a queue, and a queue has a cost without faults too.
  const all = (window: Window): Fault[] =>
    FAMILIES.filter((family) => family !== 'load').flatMap((family) => faultsOf(family, window));
  const cases: { name: string; scenario: Scenario; faults: Fault[] }[] = [
    { name: 'no faults', scenario: calm, faults: [] },
    {
      name: 'all but load, ended after 200 ms',
      scenario: calm,
      faults: all({ at: 10 * MILLISECOND, until: 200 * MILLISECOND }),
    },
    ...FAMILIES.map((family) => ({
      name: family,
      scenario: family === 'load' ? loaded : calm,
      faults: faultsOf(family, { at: 0 }),
    })),
  ];
  const measured = measure(
    cases.map(({ name, scenario, faults }) => timedWhenSettled(name, scenario, faults, runMicros)),
    2,
    turns,
  );
  const baseline = (measured[0] as Measured).best;
  return measured.map(({ name, best }) => ({ name, nanosPerEvent: 1e9 / best, ratio: baseline / best }));
}

function timedWhenSettled(name: string, scenario: Scenario, faults: readonly Fault[], untilMicros: number): Case {
  let world: World | undefined;
  return {
    name,
    prepare(turn): void {
      const seed = `faults ${turn}`;
      const { settings } = new WorldSource(scenario, seed, {}).plan;
      world = new WorldSource(scenario, seed, { plan: { settings, faults }, untilMicros }).create();
      withGuards(() => {
        world?.bootAll();
        world?.runUntil(SETTLED_MICROS);
      });
    },
    run: (turn) => eventsUntil(world as World, untilMicros, turn),
  };
}

function eventsUntil(world: World, untilMicros: number, turn: number): number {
  const before = world.eventCount;
  withGuards(() => world.runUntil(untilMicros));
  if (world.firstViolation !== null) {
    const { property, seen } = world.firstViolation;
    throw new Error(`fault benchmark, turn ${turn}: expected no violation, but ${property} was violated: ${seen}`);
  }
  return world.eventCount - before;
}

/** Gives each Raft node two workers, which need 5 to 30 microseconds for each message. */
function withCapacity(scenario: Scenario): Scenario {
  return {
    ...scenario,
    build(plan, bug): WorldSpec {
      const spec = scenario.build(plan, bug);
      const capacity = {
        workers: 2,
        queueLimit: 1_000,
        dropPolicy: 'newest',
        service: { kind: 'uniform', minMicros: 5, maxMicros: 30 },
      } as const;
      return { ...spec, nodes: spec.nodes.map((node, id) => (RAFT_NODES.includes(id) ? { ...node, capacity } : node)) };
    },
  };
}
