/** The data that a scenario and its test process exchange. */
import type { Micros, Plan, WorldView, SourcePlace } from '@barksim/sim-core';
import type { Workload } from './planned-steps.ts';

/** The property that is violated if the test never starts, or if a step never ends. */
export const WORKLOAD_ENDS = 'the workload ends';

/** The options passed to the test process when it starts, as plain data. */
export interface TesterOptions extends Pick<Plan, 'settings'>, Omit<Workload, 'ports'> {
  /** The addresses that must accept connections before the test starts, such as `queue:3000`. */
  readonly servers: readonly string[];
  /** The URLs that must return a success or a redirect before the setup starts. */
  readonly healthChecks: readonly string[];
  /** The steps that the `steps/succeed` rule applies to. */
  readonly mustSucceed: readonly string[];
  /** The steps that the `writes/succeed` rule applies to. */
  readonly mustWrite: readonly string[];
  /** Whether the `reads/fresh` rule is on. */
  readonly expectsFreshReads: boolean;
  /** Whether to track which data each workload step changes. If so, steps run one at a time. */
  readonly watchesSteps: boolean;
  /** Whether to look for a forgotten `await` in the final check. */
  readonly watchesAwaits: boolean;
  readonly faultsEndMicros: Micros;
  /** False if a planned fault is permanent or corrupts data, in which case a route is allowed to keep failing. */
  readonly canRecover: boolean;
  /** The time limit for the final check to pass. */
  readonly recoveryLimitMicros: Micros;
  /** Whether to rerun failed steps after the workload, so that `process/recovers` has responses to check. */
  readonly repeatsFailedSteps: boolean;
}

/** How far the test has progressed. The test process exposes this as `progress`. */
export interface TestProgress extends Pick<Workload, 'unreplayed'> {
  /** Whether the test is still waiting for a health check (a node's `ready` URL) to pass. */
  readonly isWaitingForReady?: boolean;
  /** When the setup began, if faults mustn't interrupt it. */
  readonly setupSinceMicros?: Micros;
  /** When the setup ended. */
  readonly readyMicros?: Micros;
  /** When the test finished replaying the recorded requests in their original order. */
  readonly replayedMicros?: Micros;
  /** When the final check started. */
  readonly checkingSinceMicros?: Micros;
  /** Where the final check threw, if that is the current `problem`. */
  readonly problemPlace?: SourcePlace | undefined;
  /** The duration of each step's slowest successful call. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
  /** The steps in progress, oldest first. */
  readonly openSteps: readonly { readonly name: string; readonly id: string }[];
  /** Why the test hasn't passed yet, or null once it has. */
  readonly problem: string | null;
  /** Whether the final check has been called but hasn't returned. */
  readonly isCheckHanging?: boolean;
  /** Whether steps are being rerun after the final check to confirm a suspected leak. */
  readonly isProbing?: boolean;
}

/** Returns the progress of the test process, which is the last node, or undefined if it hasn't started. */
export function progressOf(view: WorldView): TestProgress | undefined {
  return view.stateOf(view.nodeCount - 1)?.exposed.progress;
}
