/**
 * Branches: what would have happened if one thing had been different? A branch is the plan of a run with one change. It
 * runs at once. All other random numbers stay the same.
 *
 * Works in browsers too, so it imports no modules of Node.js.
 */
import {
  SECOND,
  titleOf,
  usualEndMicros,
  type Micros,
  type Plan,
  type ReportedViolation,
  type Timeline,
} from '@barksim/sim-core';
import { timelessIdentityOf } from '../model/gist.ts';
import { inWords, type NodeSentence } from '../model/run-event.ts';
import { RunModel } from '../model/run-model.ts';
import type { BranchChange } from './change.ts';
import { changePlan } from './change-plan.ts';

export interface Branch {
  readonly timeline: Timeline;
  /** Index of the first event that differs from the run. Undefined if the change has no effect. */
  readonly firstDifference: number | undefined;
  /** Such as `without n1's vote request of term 2 to n3`. */
  readonly description: string;
  /** Such as `without n1's vote request of term 2 to n3: no violation; n2 becomes leader of term 2`. */
  readonly sentence: string;
}

/** A branch continues for this long after the violation of the run. */
const EXTRA_MICROS = SECOND;

/** Runs a branch of the run. Throws ChangeError if the run has nothing that the change could affect. */
export function runBranch(timeline: Timeline, change: BranchChange): Branch {
  const { plan, description } = changePlan(timeline, change);
  const untilMicros = endOfBranch(timeline, plan);
  const branch = timeline.withPlan(plan, untilMicros);
  const firstDifference = timeline.firstDifference(branch);
  const outcome = describeOutcome(timeline, branch, firstDifference);
  return { timeline: branch, firstDifference, description, sentence: `${description}: ${outcome}` };
}

/** A shrunk failure ends with its violation. Without the violation, there is more to see. */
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

/** Number of events after the first difference in which a turning point is searched. */
const MAX_EVENTS = 500;

/** Returns the first sentence about the branch that is not true of the run, and is as important as any of them. */
function findTurningPoint(timeline: Timeline, branch: Timeline, firstDifference: number): string | undefined {
  const tell = (run: Timeline): readonly NodeSentence[] => {
    const last = Math.min(run.totalEvents, firstDifference + MAX_EVENTS);
    return firstDifference > last ? [] : new RunModel(run).narrate(firstDifference, last).sentences;
  };
  // Times differ a little in every branch.
  const known = new Set(tell(timeline).map(timelessIdentityOf));
  const told = tell(branch).filter((event) => !known.has(timelessIdentityOf(event)));
  const importance = Math.max(...told.map((event) => event.importance));
  const turningPoint = told.find((event) => event.importance === importance);
  return turningPoint && inWords(turningPoint);
}
