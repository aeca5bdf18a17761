/** Options and report of a run, and the lines of its trace. `runSeed` in `run-seed.ts` executes the run. */
import type { FaultOutcome } from '../engine/faults/fault-controller.ts';
import type { AffectedCall } from '../values/calls.ts';
import type { ShortOvertime } from '../engine/overtime.ts';
import type { Fault } from '../faults/fault.ts';
import type { CodeCoverage } from '../guards/realm.ts';
import type { Starvation } from '../starvation/starvation.ts';
import type { ProcessStatus } from '../contract/node-kind.ts';
import type { Remark } from '../properties/findings.ts';
import type { BrokenRule } from '../properties/harm.ts';
import type { ReportedViolation } from '../properties/observer.ts';
import type { Tested } from '../properties/tested.ts';
import type { Plan } from './scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';

/** The result of a run. `inconclusive`: there was no violation, but a check gave up or was skipped. */
export type Verdict = 'pass' | 'violation' | 'inconclusive';

/** Options of a run. */
export interface RunOptions {
  /** Ends the run at this virtual time. Default: the duration of the scenario, and any overtime that its checks need. */
  readonly untilMicros?: Micros;
  /** Ends the run after this many events, if it has not ended before. Default: no limit. */
  readonly maxEvents?: number;
  /** Whether observers check the end of the run. They may fail only because it was cut short. Default: true. */
  readonly checksEnd?: boolean;
  /** Ends the overtime early if it leads to a violation that an earlier run has had. */
  readonly shortOvertime?: ShortOvertime;
  /** Id of a known bug to plant. */
  readonly bug?: string;
  /** Runs this plan instead of drawing one from the seed. */
  readonly plan?: Plan;
  /** Sets `focus` of the plan. */
  readonly focus?: string;
  /** Ends the run as soon as a built-in rule reports the finding that `focus` names. */
  readonly endsAtFocus?: boolean;
  /** Adds a liveness phase to the plan if it has none. */
  readonly liveness?: boolean;
  /** Goes on after a broken rule, and fails only for harm. A handler that throws still ends the run. */
  readonly onlyHarm?: boolean;
  /** Hashes messages and states into the fingerprint, and freezes values passed to the host. Slower. */
  readonly strict?: boolean;
  /** Whether handlers run directly or through Immer, which is slow. Both give the same run. */
  readonly handlers?: 'direct' | 'immer';
  /** Receives each line of the trace, in batches. A run that hangs loses the last batch. */
  readonly trace?: (line: TraceLine) => void;
  /**
   * Receives each line at once, also in a run that hangs. It runs under the guards, so it should only keep the line. After
   * the run, `mask` also hides the credentials that later events have revealed.
   */
  readonly peek?: (line: TraceLine, mask: <T>(value: T) => T) => void;
  /** Number of events whose trace lines the report contains: those up to the violation or the end. Default: 0. */
  readonly lastEvents?: number;
  /** Counts the lines and error handlers that processes reach. The run stays the same. */
  readonly codeCoverage?: boolean;
  /** Whether the report has the recordings of real servers even without a violation. */
  readonly savesServerRecordings?: boolean;
}

/** The result of a run. */
export interface RunReport {
  readonly scenario: string;
  readonly seed: string;
  readonly bug: string | undefined;
  readonly untilMicros: Micros;
  readonly verdict: Verdict;
  /** A violated check of the scenario stops the run, and comes first. Built-in rules add one for each title. */
  readonly violations: readonly ReportedViolation[];
  /** With `onlyHarm`: the rules that the run has broken, in order. */
  readonly brokenRules: readonly BrokenRule[];
  /** Warnings, and the findings that the scenario accepts. */
  readonly remarks: readonly Remark[];
  /** The error of a program, if this is the first violation. Its stack leads to the line in the program. */
  readonly exception: unknown;
  /** Checks that gave up, each with the reason. */
  readonly inconclusive: readonly string[];
  /** Counts the activity of the nodes, the runs of each check, and the checks that a shortened run skipped. */
  readonly tested: Tested;
  /** The processes that were running at the end, by name. */
  readonly processes: Readonly<Record<string, ProcessStatus>>;
  readonly events: number;
  /** Estimates the time for loading modules and for real servers: the number of events that would take as long. */
  readonly extraWork: number;
  readonly simulatedMicros: Micros;
  /** 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** The fingerprints at the violations of built-in rules and of checks that got time to recover, by event index. */
  readonly fingerprintsAt?: Readonly<Record<number, string>>;
  readonly strict: boolean;
  /**
   * Counts by name:
   *
   * - `fault/<kind>`: faults that started
   * - `effect/<kind>`: times that such a fault changed what happened
   * - `idle/<kind>`: 1 if faults of this kind started, but had no effect
   * - `unfired/<kind>`: faults of the plan that did not start, because no node had the role, the budget did not allow
   *   them, or the run had ended
   * - `role/<name>`, `unplayed-role/<name>`: times that a fault has found a node with this role, or none
   * - `trigger/<moment>`: faults that triggers have added
   * - `network/<outcome>`: messages with this outcome
   * - names that observers and programs passed to `sometimes`
   */
  readonly coverage: Readonly<Record<string, number>>;
  /** Only with the option of this name. */
  readonly codeCoverage?: CodeCoverage;
  /** The plan, with nodes instead of roles, and faults instead of triggers. A replay then has the same faults. */
  readonly plan: Plan;
  /** The replies of real servers, by node. Only if there is a violation, or with `savesServerRecordings`. */
  readonly serverRecordings?: Readonly<Record<string, string>>;
  /** The nodes whose server recordings have a credential. Recordings are not masked. */
  readonly recordingsWithCredentials?: readonly string[];
  /**
   * The nodes whose server recordings have a private value, such as one of `.env`. All recordings are then left out.
   */
  readonly withheldRecordings?: readonly string[];
  /** Set if the plan has server recordings, but the run has needed the installed servers. */
  readonly hasLeftRecordings?: boolean;
  readonly faultsFired: readonly Fault[];
  /** The outcome of each fault that the scenario has written out. */
  readonly faultOutcomes: readonly FaultOutcome[];
  /** The calls that faults of the kind `call-fault` have affected, in order. */
  readonly affectedCalls: readonly AffectedCall[];
  /** Names of the interventions that affected nothing, for example because the program now sends fewer messages. */
  readonly unmatchedInterventions: readonly string[];
  /** The trace lines of the last events, up to the violation if there is one. */
  readonly lastEvents: readonly TraceLine[];
  /** Why the core did not converge. Set if the liveness phase failed and `lastEvents` was requested. */
  readonly starvation: Starvation | undefined;
}
