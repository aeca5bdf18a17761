/** Checks whether a failure report shows an event in which the planted bug took effect. */
import { isDeepStrictEqual } from 'node:util';
import { withStory } from '@barksim/debugger';
import {
  DivergenceError,
  failureOf,
  replayOptions,
  runSeed,
  Timeline,
  type Failure,
  type Story,
  type TraceLine,
} from '@barksim/sim-core';
import { loadWorld, saveWorld, WorldSource } from '@barksim/sim-core/internal';
import type { PlantedRun, ProcessRun, StateMachineRun } from './planted-runs.ts';

const WITNESS_LINE = 'the planted code decides wrongly';
/** The source code to substitute for `wrongIf` in bugs.json. It logs a line when the bug takes effect. */
export const WRONG_IF = `((isWrong) => isWrong && console.log('${WITNESS_LINE}'))`;

export interface Verdict {
  readonly lines: number;
  /** Whether the failure report includes an event in which the planted bug took effect. */
  readonly isShown: boolean;
  /** Whether the report has a `look at` line. */
  readonly hasFocus: boolean;
  /** Whether the planted bug took effect in the event on that line. */
  readonly isInFocus: boolean;
}

/** Executes a run and returns its failure, along with the events that explain it. Throws if the run passes. */
export function explainRun({ scenario, seed, options = {}, foundIn }: PlantedRun): Failure {
  const failure = failureOf(scenario, runSeed(scenario, seed, options), options);
  if (failure === undefined)
    throw new Error(`saved seed ${seed} no longer fails in ${scenario.name}: run \`npm run rewrite\``);
  return withStory(scenario, { ...failure, ...(foundIn && { foundIn }) });
}

/** Whether the story has a line for its `focus`, if it has one. */
export function showsFocus({ lines, focus }: Story): boolean {
  return focus === undefined || lines.some(({ eventIndex }) => eventIndex === focus.eventIndex);
}

export function judge(run: PlantedRun, failure: Failure): Verdict {
  const { lines, focus } = failure.story!;
  const isWrongAt = 'witnessed' in run ? askWitness(run, failure) : compareWithCorrect(run, failure);
  const isInFocus = focus !== undefined && isWrongAt(focus.eventIndex);
  const isShown = isInFocus || lines.toReversed().some(({ eventIndex }) => isWrongAt(eventIndex));
  return { lines: lines.length, isShown, hasFocus: focus !== undefined, isInFocus };
}

/**
 * Replays a run with a version of the program that logs a line whenever the planted bug takes effect. Returns a
 * function that tells whether that happened in a given event.
 */
function askWitness({ witnessed, seed }: ProcessRun, failure: Failure): (index: number) => boolean {
  const wrongEvents = new Set<number>();
  function trace({ i, data }: TraceLine): void {
    if (typeof data === 'string' && data.startsWith(WITNESS_LINE)) wrongEvents.add(i);
  }
  const { fingerprint } = runSeed(witnessed, seed, { ...replayOptions(failure), trace });
  if (fingerprint !== failure.fingerprint || wrongEvents.size === 0)
    throw new Error(
      `${witnessed.name}, seed ${seed}: the logging added by "witness" in bugs.json changed the run or never ran`,
    );
  return (index) => wrongEvents.has(index);
}

function compareWithCorrect(run: StateMachineRun, { plan, violation }: Failure): (index: number) => boolean {
  const timeline = new Timeline(run.scenario, run.seed, { ...run.options, plan, untilMicros: violation.atMicros });
  return (index) => isWrong(run, timeline, index);
}

/** Whether the buggy and correct programs have different effects when they execute an event from the same state. */
export function isWrong({ scenario, correct, seed }: StateMachineRun, timeline: Timeline, index: number): boolean {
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
  const { plan, bug } = timeline;
  const planted = new WorldSource(scenario, seed, { plan, ...(bug !== undefined && { bug }) });
  return !isDeepStrictEqual(effectsOf(planted), effectsOf(new WorldSource(correct, seed, { plan })));
}
