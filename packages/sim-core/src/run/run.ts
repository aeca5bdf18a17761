/** The options and report types for `runSeed`. */
import type { FaultOutcome } from '../engine/faults/fault-controller.ts';
import type { AffectedCall } from '../values/calls.ts';
import type { ShortOvertime } from '../engine/overtime.ts';
import type { Fault } from '../faults/fault.ts';
import type { CodeCoverage } from '../guards/realm.ts';
import type { ProcessStatus } from '../contract/node-kind.ts';
import type { Remark } from '../properties/findings.ts';
import type { BrokenRule } from '../properties/harm.ts';
import type { ReportedViolation } from '../properties/observer.ts';
import type { Tested } from '../properties/tested.ts';
import type { Plan } from './scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';

/** A run's overall result. `inconclusive` means that there was no violation, but a check gave up or was skipped. */
export type Verdict = 'pass' | 'violation' | 'inconclusive';

/** Options for a single run. */
export interface RunOptions {
  /** Ends the run at this virtual time. Default: the scenario's duration, plus any extra time that its checks need. */
  readonly untilMicros?: Micros;
  /** The maximum number of events to execute. Default: no limit. */
  readonly maxEvents?: number;
  /** Whether to run the observers' final checks, which can fail spuriously if the run is cut short. Default: true. */
  readonly checksEnd?: boolean;
  /** When rerunning a failure, shortens the wait for a recovery that the first run showed will never come. */
  readonly shortOvertime?: ShortOvertime;
  /** The id of a known bug to turn on, as with `--bug`. */
  readonly bug?: string;
  /** Runs this plan instead of drawing one from the seed. */
  readonly plan?: Plan;
  /** The title of the finding to report first. Overrides `plan.focus`. */
  readonly focus?: string;
  /** Ends the run as soon as a built-in rule reports the finding whose title is given in the `focus` option. */
  readonly endsAtFocus?: boolean;
  /** Forces the run to end with a liveness phase, in which some nodes are healed and must then make progress. */
  readonly liveness?: boolean;
  /**
   * Continues past violated internal invariants, and only fails on user-visible harm such as data loss. An exception in
   * a handler still ends the run.
   */
  readonly onlyHarm?: boolean;
  /**
   * Hashes messages and states into the fingerprint, and freezes values passed to the host. This slows the run down.
   */
  readonly strict?: boolean;
  /** Whether handlers run directly or through Immer, which is slower. The run is the same either way. */
  readonly handlers?: 'direct' | 'immer';
  /** Receives every trace line. Lines are delivered in batches, so the last batch is lost if the run hangs. */
  readonly trace?: (line: TraceLine) => void;
  /**
   * Receives every trace line immediately, even if the run later hangs. The callback runs inside the simulation, so it
   * should only store the line. Call `mask` after the run to also hide credentials that later events revealed.
   */
  readonly peek?: (line: TraceLine, mask: <T>(value: T) => T) => void;
  /** Collects line and error handler coverage for processes, without affecting the run. */
  readonly codeCoverage?: boolean;
  /** Sets `Plan.watchesFields`, to find misspelled fields in the checks. */
  readonly watchesFields?: boolean;
  /** Whether to include the real servers' recorded replies in the report even if there is no violation. */
  readonly savesServerRecordings?: boolean;
}

/** The result of a run. */
export interface RunReport {
  readonly scenario: string;
  readonly seed: string;
  readonly bug: string | undefined;
  readonly untilMicros: Micros;
  readonly verdict: Verdict;
  /** The violations found. A failed scenario check, which stops the run, comes first. Built-in rule findings follow. */
  readonly violations: readonly ReportedViolation[];
  /** The internal invariants that were violated during an `onlyHarm` run, in order. */
  readonly brokenRules: readonly BrokenRule[];
  /** Problems that don't fail the run: warnings, and findings listed in the scenario's `rules.accept`. */
  readonly remarks: readonly Remark[];
  /** The error that a program threw, if it caused the first violation. Its stack trace points into the program. */
  readonly exception: unknown;
  /** The checks that couldn't reach a verdict, each with the reason. */
  readonly inconclusive: readonly string[];
  /** Counts of node activity, checks that ran, and checks that were skipped because the run was cut short. */
  readonly tested: Tested;
  /** The processes that were running at the end, by name. */
  readonly processes: Readonly<Record<string, ProcessStatus>>;
  readonly events: number;
  /** The estimated cost of loading modules and running real servers, expressed as an equivalent number of events. */
  readonly extraWork: number;
  readonly simulatedMicros: Micros;
  /** A hash of the run's events, as 16 hexadecimal digits. */
  readonly fingerprint: string;
  /**
   * The run's fingerprint as of each violation that didn't stop the run, keyed by event index. Such violations come
   * from built-in rules, and from checks that keep waiting for the system to recover.
   */
  readonly fingerprintsAt?: Readonly<Record<number, string>>;
  readonly strict: boolean;
  /**
   * Coverage counters, keyed by name:
   *
   * - `fault/<kind>`: faults that started
   * - `effect/<kind>`: how often a fault of this kind had an effect
   * - `call-fault/<kind>`: how often a `call-fault` stopped a node with a `crash`, `kill` or `pause`
   * - `call-fault/file-error`: how often a `call-fault` made a file operation fail or stop short
   * - `idle/<kind>`: 1 if faults of this kind started, but had no effect
   * - `unfired/<kind>`: planned faults that did not start, because no node had the role, they would have exceeded
   *   `faults.atMost` or `faults.budget`, or the run had ended
   * - `role/<name>`, `unplayed-role/<name>`: how often a fault did or didn't find a node with this role
   * - `trigger/<moment>`: faults added by triggers
   * - `network/<outcome>`: messages with this outcome
   * - names that observers and programs passed to `sometimes`
   */
  readonly coverage: Readonly<Record<string, number>>;
  /** The lines and error handlers that processes reached. Only set with the `codeCoverage` option. */
  readonly codeCoverage?: CodeCoverage;
  /**
   * The plan as it was executed, so that a replay injects the same faults. Roles such as `leader` are replaced by the
   * nodes that had them, and triggers by the faults that they started.
   */
  readonly plan: Plan;
  /** Each real server's recorded replies, keyed by node. Only set after a violation or with `savesServerRecordings`. */
  readonly serverRecordings?: Readonly<Record<string, string>>;
  /** The nodes whose recorded server replies contain a credential. Unlike reports, recordings aren't redacted. */
  readonly recordingsWithCredentials?: readonly string[];
  /**
   * The nodes whose recordings contain a private value, such as a `.env` secret. If set, all recordings are omitted.
   */
  readonly withheldRecordings?: readonly string[];
  /** Whether the run had to fall back from the plan's server recordings to the installed servers. */
  readonly hasLeftRecordings?: boolean;
  readonly faultsFired: readonly Fault[];
  /** The outcome of each fault that the scenario lists explicitly. */
  readonly faultOutcomes: readonly FaultOutcome[];
  /** The calls that were hit by a `call-fault`, in order. */
  readonly affectedCalls: readonly AffectedCall[];
  /** The selectors in `plan.interventions` that matched nothing, for example because a message is no longer sent. */
  readonly unmatchedInterventions: readonly string[];
}
