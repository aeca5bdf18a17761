/** The data that a scenario and its test process exchange. */
import type { Micros, Plan, WorldView } from '@barksim/sim-core';
import type { Workload } from './planned-steps.ts';

/** The options that the test process gets at its start. Plain data. */
export interface TesterOptions extends Pick<Plan, 'settings'>, Omit<Workload, 'ports'> {
  /** Such as `queue:3000`. */
  readonly servers: readonly string[];
  /** The addresses that must answer with a success or a redirect before the setup. */
  readonly healthChecks: readonly string[];
  /** The steps to which the rule `steps/succeed` applies. */
  readonly mustSucceed: readonly string[];
  /** The steps to which the rule `writes/succeed` applies. */
  readonly mustWrite: readonly string[];
  /** Whether the rule `reads/fresh` is on. */
  readonly expectsFreshReads: boolean;
  /** Whether to watch what each step achieves. Steps do not overlap in such a run. */
  readonly watchesSteps: boolean;
  /** Whether to look for a forgotten `await` in the final check. */
  readonly watchesAwaits: boolean;
  readonly faultsEndMicros: Micros;
  /** False if a fault of the plan has no end or damages data, so that a route may rightly keep failing. */
  readonly canRecover: boolean;
  /** The time within which the final check must pass. */
  readonly patienceMicros: Micros;
  /** Whether the rule `process/recovers` needs requests after the workload. */
  readonly repeatsFailedSteps: boolean;
}

/** How far the test process has come. It exposes this as `progress`. */
export interface TestProgress extends Pick<Workload, 'unreplayed'> {
  /** Whether an address of the option `ready` has not answered yet. */
  readonly isWaitingForReady?: boolean;
  /** When the setup ended. */
  readonly readyMicros?: Micros;
  /** When the recordings had played in their order. */
  readonly replayedMicros?: Micros;
  /** When the final check started. */
  readonly checkingSinceMicros?: Micros;
  /** The longest time that each step has taken to succeed. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
  /** The steps that have started and not ended, oldest first. */
  readonly openSteps: readonly { readonly name: string; readonly id: string }[];
  /** Says why the test has not passed yet. Null once it has. */
  readonly problem: string | null;
  /** Whether the problem is that a try of the final check has not returned. */
  readonly isCheckHanging?: boolean;
  /** Whether `LeakProbe` is at work. */
  readonly isProbing?: boolean;
}

/** Returns undefined until the test process has started. It is the last node. */
export function progressOf(view: WorldView): TestProgress | undefined {
  return view.stateOf(view.nodeCount - 1)?.exposed.progress;
}
