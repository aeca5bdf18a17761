/** A failing run: everything that is needed to reproduce it, its last events and its story. */
import type { Starvation } from '../starvation/starvation.ts';
import { titleOf } from '../properties/findings.ts';
import type { ReportedViolation } from '../properties/observer.ts';
import type { RunOptions, RunReport } from '../run/run.ts';
import type { Plan, Scenario } from '../run/scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import type { Story } from './story.ts';

export interface Failure {
  readonly scenario: string;
  /** Gives the random numbers of the run, together with `plan`. Reports show `failingSeed` instead. */
  readonly seed: string;
  /**
   * The seed that fails without a plan. For a shrunk failure, it gives the run before shrinking. Missing if the plan does
   * not come from a seed, as for a capture or a branch.
   */
  readonly failingSeed?: SeedRun;
  /** Set if the search for harm found this failure: the seed that it started from. The file is named after it. */
  readonly ruleSeed?: string;
  /** The commit at which the file was saved. Missing outside of a Git repository. */
  readonly commit?: Commit;
  readonly options: FailureOptions;
  /** Indexed by node. Faults refer to nodes by index. */
  readonly nodeNames: readonly string[];
  /** Settings, faults and interventions. Roles are replaced by the nodes that had them. */
  readonly plan: Plan;
  /** The nodes whose server recordings in `plan` have a credential. Recordings are not masked. */
  readonly recordingsWithCredentials?: readonly string[];
  /**
   * The nodes whose server recordings have a private value, such as one of `.env`. All recordings are then left out.
   */
  readonly withheldRecordings?: readonly string[];
  readonly violation: ReportedViolation;
  /** Set if runs list the violated check in `tested.checks` also while it holds. A replay then notices its removal. */
  readonly isCheckListed?: boolean;
  readonly events: number;
  /**
   * The run before shrinking, with its `events` up to the violation. If a limit has ended the search, `maxEvents` is
   * its budget. `isTimedOut` is true for the time limit, and `isInterrupted` after Ctrl-C.
   */
  readonly foundIn?: {
    readonly events: number;
    readonly maxEvents?: number;
    readonly isTimedOut?: boolean;
    readonly isInterrupted?: boolean;
  };
  readonly simulatedMicros: Micros;
  /** 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** The last lines of the trace, up to the violation. */
  readonly lastEvents: readonly TraceLine[];
  /** A campaign tells only the story of the first failure of each title, because it takes as long as many runs. */
  readonly story?: Story;
  /** Undelivered messages, timers that did not fire, and cycles, if a healed core did not converge. */
  readonly starvation?: Starvation;
}

/** A commit of Git. */
export interface Commit {
  readonly hash: string;
  /** Whether tracked files had changes that were not committed. */
  readonly isDirty: boolean;
}

export interface FailureOptions {
  readonly untilMicros: Micros;
  /** Id of the planted bug. */
  readonly bug: string | null;
  readonly strict: boolean;
}

/** A seed, and the options that it needs besides the bug and the strictness of its failure. */
export interface SeedRun {
  readonly seed: string;
  readonly untilMicros?: Micros;
  readonly liveness?: boolean;
  readonly onlyHarm?: boolean;
}

/** Number of events before the violation in a failure file. */
export const LAST_EVENTS_KEPT = 60;

/**
 * Returns undefined if the run had no violation. `options` are those of the run. Without them, or with a plan among them,
 * the failure has no `failingSeed`.
 */
export function failureOf(scenario: Scenario, report: RunReport, options?: RunOptions): Failure | undefined {
  const [violation] = report.violations;
  if (violation === undefined) return undefined;
  return {
    scenario: report.scenario,
    seed: report.seed,
    ...(options !== undefined && options.plan === undefined && { failingSeed: seedRunOf(report.seed, options) }),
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
    lastEvents: report.lastEvents,
    ...(report.starvation === undefined ? {} : { starvation: report.starvation }),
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

/** Returns the options that run a failure again. */
export function replayOptions(failure: Failure): RunOptions {
  const { untilMicros, bug, strict } = failure.options;
  return { untilMicros, strict, plan: failure.plan, ...focusOn(failure.violation), ...(bug === null ? {} : { bug }) };
}

/** Returns the option with which a run reports this violation first. A check of the scenario needs none. */
export function focusOn({ title }: Pick<ReportedViolation, 'title'>): Pick<RunOptions, 'focus'> {
  return title === undefined ? {} : { focus: title };
}

/** Returns the number of faults in a plan. Each intervention counts as one. */
export function countFaults({ faults, interventions = [] }: Plan): number {
  return faults.length + interventions.length;
}

/** Returns the fields that say where a failure comes from, for another run of its plan. */
export function originOf({ failingSeed, foundIn }: Failure): Pick<Failure, 'failingSeed' | 'foundIn'> {
  return { ...(failingSeed && { failingSeed }), ...(foundIn && { foundIn }) };
}

export function nodeNamesOf(scenario: Scenario, plan: Plan, bug?: string): string[] {
  return scenario.build(plan, bug).nodes.map((node) => node.name);
}
