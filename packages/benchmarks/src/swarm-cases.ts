/**
 * Measures runs of `raft/swarm`, as in CI. Each run has other settings and faults, so V8 needs about a thousand runs to
 * compile most of the code.
 */
import { findScenario } from '@barksim/scenarios';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { now, processorSeconds } from './stopwatch.ts';

const WARM_UP_SEEDS = 1_500;
const SEEDS = 1_000;
const SEEDS_PER_TURN = 50;

export interface SwarmFigures {
  readonly runsPerSecond: number;
  readonly eventsPerSecond: number;
}

/** Throws if a property is violated. */
export function measureSwarm(warmUpSeeds = WARM_UP_SEEDS, seeds = SEEDS): SwarmFigures {
  const scenario = findScenario('raft/swarm') as Scenario;
  for (let seed = 0; seed < warmUpSeeds; seed += 1) eventsOf(scenario, seed);
  const start = now();
  let events = 0;
  for (let seed = warmUpSeeds; seed < warmUpSeeds + seeds; seed += 1) events += eventsOf(scenario, seed);
  const seconds = now() - start;
  return { runsPerSecond: seeds / seconds, eventsPerSecond: events / seconds };
}

/** Returns the events per second of processor time of each scenario. They take turns. */
export function compareSwarms(names: readonly string[], warmUpSeeds = 1_000, seeds = 500): number[] {
  const totals = names.map((name) => ({ scenario: findScenario(name)!, events: 0, time: 0 }));
  for (let first = 0; first < warmUpSeeds + seeds; first += SEEDS_PER_TURN) {
    for (const total of totals) {
      const start = processorSeconds();
      let events = 0;
      for (let seed = first; seed < first + SEEDS_PER_TURN; seed += 1) events += eventsOf(total.scenario, seed);
      if (first < warmUpSeeds) continue;
      total.events += events;
      total.time += processorSeconds() - start;
    }
  }
  return totals.map(({ events, time }) => events / time);
}

function eventsOf(scenario: Scenario, seed: number): number {
  const { events, violations } = runSeed(scenario, String(seed), {});
  if (violations.length > 0)
    throw new Error(
      `${scenario.name}, seed ${seed}: expected no violation, but ${violations[0]?.property} was violated`,
    );
  return events;
}
