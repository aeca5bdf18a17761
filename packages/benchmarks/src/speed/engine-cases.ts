/**
 * Measures one core: the ring, and five Raft nodes with three clients and faults, with and without properties. The
 * cases run in turns in one process.
 */
import { SECOND, WorldSource, withGuards, type Scenario, type WorldSpec } from '@barksim/sim-core/internal';
import { makeRaftBench } from '@barksim/scenarios';
import { ring } from './ring.ts';
import { measure, type Case, type Measured } from '../stopwatch.ts';

const LONG_MICROS = 60 * SECOND;

const longRaft = makeRaftBench(LONG_MICROS);

export interface EngineFigures {
  readonly ring: Measured;
  readonly raft: Measured;
  readonly raftWithoutProperties: Measured;
}

/** Returns the scenario without its properties, to measure what they cost. */
export function withoutProperties(scenario: Scenario): Scenario {
  return {
    ...scenario,
    name: `${scenario.name} without properties`,
    build: (plan, bug): WorldSpec => {
      const { observer: _observer, deadlines: _deadlines, ...rest } = scenario.build(plan, bug);
      return rest;
    },
  };
}

/** Runs one seed and returns the number of events. Throws if a property is violated. */
export function runEvents(scenario: Scenario, seed: string, untilMicros: number): number {
  const world = new WorldSource(scenario, seed, { untilMicros }).create();
  withGuards(() => {
    world.bootAll();
    world.runUntil(untilMicros);
    world.finish();
  });
  if (world.firstViolation !== null) {
    const { property, seen } = world.firstViolation;
    throw new Error(`${scenario.name}, seed ${seed}: expected a clean run, but ${property} was violated: ${seen}`);
  }
  return world.eventCount;
}

export function measureEngine(turns: number): EngineFigures {
  const plain = withoutProperties(longRaft);
  const cases: Case[] = [
    { name: 'ring', run: (turn) => runEvents(ring, `ring ${turn}`, 4 * SECOND) },
    { name: 'raft', run: (turn) => runEvents(longRaft, `long ${turn}`, LONG_MICROS) },
    { name: 'raft without properties', run: (turn) => runEvents(plain, `long ${turn}`, LONG_MICROS) },
  ];
  const [ringFigures, raft, raftWithoutProperties] = measure(cases, 3, turns) as [Measured, Measured, Measured];
  return { ring: ringFigures, raft, raftWithoutProperties };
}
