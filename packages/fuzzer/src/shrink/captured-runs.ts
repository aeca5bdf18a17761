/** Shrinks a failure that was captured from a real cluster. */
import { MILLISECOND } from '@barksim/sim-core';
import { timesOf } from '@barksim/sim-core/internal';
import { movedEarlier } from './earlier-times.ts';
import { changePlan, withoutParts, type Candidate, type FailingRun, type Stage } from './failing-run.ts';

const SEEDS_WITHOUT_SCHEDULE = 200;
/** Seeds to try for each simplification, since removing inputs can change which node is the leader or has the data. */
const SEEDS_PER_CHANGE = 3;
const SHORTEST_PAUSE_MICROS = 50 * MILLISECOND;

/** Drops the recorded order of events, and looks for a seed that fails with just the same inputs and faults. */
export function* dropSchedule(start: FailingRun): Stage {
  const { schedule, ...plan } = start.plan;
  if (schedule === undefined) return start;
  return (yield* withAnySeed({ seed: start.seed, plan, maxEvents: Infinity }, SEEDS_WITHOUT_SCHEDULE)) ?? start;
}

/** Removes inputs in ever smaller chunks, down to one at a time. */
export function* removeInputs(start: FailingRun): Stage {
  let smallest = start;
  for (const inputs of withoutParts(() => smallest.plan.inputs ?? []))
    smallest = (yield* withAnySeed(changePlan(smallest, { inputs }), SEEDS_PER_CHANGE)) ?? smallest;
  return smallest;
}

/** Shortens the run by repeatedly halving the pause before each recorded input, fault start and fault end. */
export function* shortenPauses(start: FailingRun): Stage {
  const { inputs, faults } = start.plan;
  if (inputs === undefined) return start;
  const times = [0, ...inputs.map(({ atMicros }) => atMicros), ...faults.flatMap(timesOf)];
  times.sort((left, right) => left - right);
  let smallest = start;
  for (let position = times.length - 1; position > 0; position -= 1) {
    const from = times[position - 1]!;
    for (let pause = times[position]! - from; pause > SHORTEST_PAUSE_MICROS; pause = Math.ceil(pause / 2)) {
      const earlier = movedEarlier(smallest.plan, from, Math.floor(pause / 2));
      const failing = yield* withAnySeed(changePlan(smallest, earlier, smallest.events), SEEDS_PER_CHANGE);
      if (failing === undefined) break;
      smallest = failing;
    }
  }
  return smallest;
}

function* withAnySeed(
  candidate: Candidate,
  seeds: number,
): Generator<Candidate, FailingRun | undefined, FailingRun | undefined> {
  let failing = yield candidate;
  for (let seed = 1; failing === undefined && seed < seeds; seed += 1)
    failing = yield { ...candidate, seed: String(seed) };
  return failing;
}
