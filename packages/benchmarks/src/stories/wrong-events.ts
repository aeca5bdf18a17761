/** Measures whether the stories of planted bugs show an event at which the planted code has decided wrongly. */
import { isDeepStrictEqual } from 'node:util';
import { withStory } from '@barksim/debugger';
import {
  DivergenceError,
  failureOf,
  runSeed,
  Timeline,
  type Failure,
  type Story,
  type TraceLine,
} from '@barksim/sim-core';
import { loadWorld, saveWorld, WorldSource } from '@barksim/sim-core/internal';
import type { PlantedRun } from './planted-runs.ts';

export interface Verdict {
  readonly lines: number;
  /** Whether the story has a wrong event. */
  readonly isTold: boolean;
  /** Whether the place to look at is a wrong event. */
  readonly isInFocus: boolean;
}

/** Returns the failure of a run, with its story. Throws if the run passes. */
export function explainRun({ scenario, seed, bug }: PlantedRun): Failure {
  const options = bug === undefined ? {} : { bug };
  const failure = failureOf(scenario, runSeed(scenario, seed, options), options);
  if (failure === undefined)
    throw new Error(`the stored seed ${seed} of ${scenario.name} passes: search for a new one`);
  return withStory(scenario, failure);
}

/** Whether the story has a place to look at, and shows its event. */
export function showsFocus({ lines, focus }: Story): boolean {
  return lines.some(({ eventIndex }) => eventIndex === focus?.eventIndex);
}

export function judge(run: PlantedRun, { plan, violation, story }: Failure): Verdict {
  const { lines, focus } = story!;
  const { scenario, seed, bug } = run;
  const timeline = new Timeline(scenario, seed, {
    ...(bug !== undefined && { bug }),
    plan,
    untilMicros: violation.atMicros,
  });
  const isInFocus = focus !== undefined && isWrong(run, timeline, focus.eventIndex);
  const isTold = isInFocus || lines.toReversed().some(({ eventIndex }) => isWrong(run, timeline, eventIndex));
  return { lines: lines.length, isTold, isInFocus };
}

/**
 * Executes an event twice from the same world, with the planted and with the correct programs, and compares the
 * effects.
 */
export function isWrong({ scenario, correct, seed, bug }: PlantedRun, timeline: Timeline, index: number): boolean {
  if (index === 0) return false;
  const before = saveWorld(timeline.worldAt(index - 1));
  const effectsOf = (source: WorldSource): unknown => {
    const lines: TraceLine[] = [];
    const world = source.create({ isObserved: false, countsOccurrences: true, trace: (line) => lines.push(line) });
    loadWorld(world, before);
    try {
      timeline.advance(world, index);
    } catch (error) {
      if (!(error instanceof DivergenceError)) throw error;
    }
    return [lines, world.nodes.map((node) => node.save()), world.queue.save()];
  };
  const { plan } = timeline;
  const planted = new WorldSource(scenario, seed, { plan, ...(bug !== undefined && { bug }) });
  return !isDeepStrictEqual(effectsOf(planted), effectsOf(new WorldSource(correct, seed, { plan })));
}
