/** A failing run: everything needed to reproduce it, plus the events that explain the violation. */
import type { Starvation } from '../starvation/starvation.ts';
import { titleOf } from '../properties/findings.ts';
import type { ReportedViolation } from '../properties/observer.ts';
import type { RunOptions, RunReport } from '../run/run.ts';
import type { Plan, Scenario } from '../run/scenario.ts';
import type { Micros } from '../values/time.ts';
import { ENGINE_VERSION } from './engine-version.ts';
import type { Story } from './story.ts';

export interface Failure {
  readonly scenario: string;
  /** The seed that reproduces the run when combined with `plan`. Reports show `failingSeed` instead. */
  readonly seed: string;
  /**
   * The seed that fails on its own, without a saved plan. For a shrunk failure, it reproduces the original run. Absent
   * if the plan wasn't generated from a seed, for example because it was captured from a real cluster.
   */
  readonly failingSeed?: SeedRun;
  /**
   * When a seed violates an internal invariant, barksim searches similar runs for user-visible harm. If that search
   * found this failure, this is the seed that it started from. Used in the file name.
   */
  readonly ruleSeed?: string;
  /** The commit that was checked out when the file was saved. Absent outside a Git repository. */
  readonly commit?: Commit;
  /** The version of barksim's engine that produced the run, or that the file was last renewed for. */
  readonly engine?: string;
  readonly options: FailureOptions;
  /** Node names, indexed by the node ids that faults refer to. */
  readonly nodeNames: readonly string[];
  /**
   * The run's settings, its faults, and any changes to individual messages or timers, such as dropping one. Fault
   * targets such as `leader` are resolved to nodes.
   */
  readonly plan: Plan;
  /** The nodes whose recorded server replies contain a credential. Unlike reports, recordings aren't redacted. */
  readonly recordingsWithCredentials?: readonly string[];
  /** The nodes whose recordings contain a private value, such as a `.env` secret. If set, no recordings are saved. */
  readonly withheldRecordings?: readonly string[];
  readonly violation: ReportedViolation;
  /**
   * Whether the violated check appears in `tested.checks` even when it passes. If so, a replay that passes can tell
   * whether the bug was fixed or the check was just deleted.
   */
  readonly isCheckListed?: boolean;
  readonly events: number;
  /**
   * Describes the original run of a shrunk failure. `events` counts its events up to the violation. If shrinking hit a
   * limit, `maxEvents` is the event budget. `isTimedOut` is set if time ran out, and `isInterrupted` after Ctrl-C.
   */
  readonly foundIn?: {
    readonly events: number;
    readonly maxEvents?: number;
    readonly isTimedOut?: boolean;
    readonly isInterrupted?: boolean;
  };
  readonly simulatedMicros: Micros;
  /** A hash of the run's events, as 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** The events that explain the violation. Finding them is slow, so a campaign does it for one seed per finding. */
  readonly story?: Story;
  /** Likely reasons why nodes made no progress after the faults: undelivered messages, unfired timers and loops. */
  readonly starvation?: Starvation;
}

/** A Git commit. */
export interface Commit {
  readonly hash: string;
  /** Whether any tracked files had uncommitted changes. */
  readonly isDirty: boolean;
}

export interface FailureOptions {
  readonly untilMicros: Micros;
  /** The known bug that was turned on with `--bug`, if any. */
  readonly bug: string | null;
  readonly strict: boolean;
}

/** A seed, plus the options needed to reproduce its run (other than `bug` and `strict`). */
export interface SeedRun {
  readonly seed: string;
  readonly untilMicros?: Micros;
  readonly liveness?: boolean;
  readonly onlyHarm?: boolean;
}

/**
 * Builds a failure from a run's report, or returns undefined if there was no violation. `failingSeed` is set only if
 * you pass the run's `options` and they don't include a plan.
 */
export function failureOf(scenario: Scenario, report: RunReport, options?: RunOptions): Failure | undefined {
  const [violation] = report.violations;
  if (violation === undefined) return undefined;
  return {
    scenario: report.scenario,
    seed: report.seed,
    ...(options !== undefined && options.plan === undefined && { failingSeed: seedRunOf(report.seed, options) }),
    engine: ENGINE_VERSION,
    options: { untilMicros: report.untilMicros, bug: report.bug ?? null, strict: report.strict },
    nodeNames: nodeNamesOf(scenario, report.plan, report.bug),
    plan: {
      ...report.plan,
      ...focusOn(violation),
      ...(report.serverRecordings && { serverRecordings: report.serverRecordings }),
    },
    ...(report.recordingsWithCredentials && { recordingsWithCredentials: report.recordingsWithCredentials }),
    ...(report.withheldRecordings && { withheldRecordings: report.withheldRecordings }),
    violation,
    ...(Object.hasOwn(report.tested.checks, titleOf(violation)) && { isCheckListed: true }),
    events: report.events,
    simulatedMicros: report.simulatedMicros,
    fingerprint: report.fingerprint,
  };
}

function seedRunOf(seed: string, { untilMicros, liveness, onlyHarm }: RunOptions): SeedRun {
  return {
    seed,
    ...(untilMicros !== undefined && { untilMicros }),
    ...(liveness === true && { liveness }),
    ...(onlyHarm === true && { onlyHarm }),
  };
}

/** Returns the run options that replay a failure. */
export function replayOptions(failure: Failure): RunOptions {
  const { untilMicros, bug, strict } = failure.options;
  return { untilMicros, strict, plan: failure.plan, ...focusOn(failure.violation), ...(bug === null ? {} : { bug }) };
}

/** Returns the run option that lists this violation first, since built-in rules can report several in one run. */
export function focusOn({ title }: Pick<ReportedViolation, 'title'>): Pick<RunOptions, 'focus'> {
  return title === undefined ? {} : { focus: title };
}

/** Counts a plan's faults, including changes to single messages, timers and operations (`interventions`). */
export function countFaults({ faults, interventions = [] }: Plan): number {
  return faults.length + interventions.length;
}

/** Returns the fields that record where a failure came from, so that a rerun of its plan can keep them. */
export function originOf({ failingSeed, foundIn }: Failure): Pick<Failure, 'failingSeed' | 'foundIn'> {
  return { ...(failingSeed && { failingSeed }), ...(foundIn && { foundIn }) };
}

export function nodeNamesOf(scenario: Scenario, plan: Plan, bug?: string): string[] {
  return scenario.build(plan, bug).nodes.map((node) => node.name);
}
