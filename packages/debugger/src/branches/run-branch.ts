/**
 * Runs branches, which show what would have happened if one thing had been different. A branch reruns the original plan
 * with a single change, and all other random choices stay the same.
 *
 * This file also runs in browsers, so it must not import Node.js modules.
 */
import {
  failureOf,
  runSeed,
  SECOND,
  titleOf,
  usualEndMicros,
  type Failure,
  type Micros,
  type Plan,
  type ReportedViolation,
  type Timeline,
} from '@barksim/sim-core';
import { inWords, type NodeSentence } from '../model/run-event.ts';
import { RunModel } from '../model/run-model.ts';
import type { BranchChange } from './change.ts';
import { changePlan } from './change-plan.ts';

export interface Branch {
  readonly timeline: Timeline;
  /** Index of the first event that differs from the original run. Undefined if the change has no effect. */
  readonly firstDifference: number | undefined;
  /** The change in words, such as `without the drop fault`. */
  readonly description: string;
  /** The change and its outcome, such as `without the drop fault: no violation; n2 becomes leader of term 2`. */
  readonly sentence: string;
}

/** How long a branch continues past the time of the original violation. */
const EXTRA_MICROS = SECOND;

/** Repeats a run with one change. Throws ChangeError if the change doesn't apply to the run. */
export function runBranch(timeline: Timeline, change: BranchChange): Branch {
  const { plan, description } = changePlan(timeline, change);
  const untilMicros = endOfBranch(timeline, plan);
  const branch = timeline.withPlan(plan, untilMicros);
  const firstDifference = timeline.firstDifference(branch);
  const outcome = describeOutcome(timeline, branch, firstDifference);
  return { timeline: branch, firstDifference, description, sentence: `${description}: ${outcome}` };
}

/** Returns when the changed run ends. It may outlast a shrunk original, to show what follows the violation. */
function endOfBranch({ scenario, untilMicros, violation }: Timeline, plan: Plan): Micros {
  if (violation === undefined) return untilMicros;
  return Math.max(untilMicros, Math.min(violation.atMicros + EXTRA_MICROS, usualEndMicros(scenario, plan)));
}

function describeOutcome(timeline: Timeline, branch: Timeline, firstDifference: number | undefined): string {
  if (firstDifference === undefined) return 'nothing changes';
  const turningPoint = findTurningPoint(timeline, branch, firstDifference);
  const verdict = describeVerdict(timeline.violation, branch.violation);
  return turningPoint === undefined ? verdict : `${verdict}; ${turningPoint}`;
}

function describeVerdict(before: ReportedViolation | undefined, after: ReportedViolation | undefined): string {
  if (after === undefined) return 'no violation';
  const { property, eventIndex } = after;
  const isSame = before !== undefined && titleOf(before) === titleOf(after);
  return isSame ? `the same violation, at event ${eventIndex}` : `violation of ${property} at event ${eventIndex}`;
}

/** How many events to search, once the runs diverge, for a notable event to mention in the branch's summary. */
const MAX_EVENTS = 500;

/** Returns a key for comparing sentences. It ignores times, because they differ slightly in every branch. */
const keyOf = (sentence: NodeSentence): string => inWords(sentence).replaceAll(/\d+\.\d+s/g, '');

/** Describes the most important event that happens in the branch but not in the original. The earliest wins ties. */
function findTurningPoint(timeline: Timeline, branch: Timeline, firstDifference: number): string | undefined {
  const narrate = (run: Timeline): readonly NodeSentence[] => {
    const last = Math.min(run.totalEvents, firstDifference + MAX_EVENTS);
    return firstDifference > last ? [] : new RunModel(run).narrate(firstDifference, last).sentences;
  };
  const known = new Set(narrate(timeline).map(keyOf));
  const added = narrate(branch).filter((event) => !known.has(keyOf(event)));
  const importance = Math.max(...added.map((event) => event.importance));
  const turningPoint = added.find((event) => event.importance === importance);
  return turningPoint && inWords(turningPoint);
}

/** Reruns a timeline and returns its failure, which can be saved. Returns undefined if the run has no violation. */
export function failureIn({ scenario, seed, plan, bug, untilMicros }: Timeline): Failure | undefined {
  const options = { plan, untilMicros, ...(bug !== undefined && { bug }) };
  return failureOf(scenario, runSeed(scenario, seed, options));
}
