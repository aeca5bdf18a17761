/** Requests of the page to the simulator. A worker in the page replies, unless the run is precomputed. */
import type { BranchChange, EventDetails, RunOverview } from '@barksim/debugger';
import type { Failure, Story } from '@barksim/sim-core';

/** A run that has been executed before: a failure, or a run without a violation. */
export interface SavedRun
  extends
    Pick<Failure, 'scenario' | 'seed' | 'options' | 'plan' | 'events' | 'simulatedMicros' | 'fingerprint'>,
    Partial<Pick<Failure, 'violation' | 'foundIn' | 'story'>> {}

export interface Simulator {
  /** Executes a run again. */
  open(saved: SavedRun): OpenRun | DifferentRun;
  /** `run` is the id of an open run. */
  describe(run: number, event: number): EventDetails;
  /** Runs the open run with one change. */
  branch(run: number, change: BranchChange): OpenBranch;
  /** Returns the failure file of a run that violates a property. */
  save(run: number): FailureFile;
}

/** Has the places of the story that was told about it. */
export interface OpenRun extends Pick<Story, 'focus' | 'rival'> {
  readonly id: number;
  readonly run: RunOverview;
}

/** A run that is not the saved one. The page does not show it. */
export interface DifferentRun {
  /** The fingerprint that it has instead. */
  readonly fingerprint: string;
}

export interface OpenBranch extends OpenRun {
  /** Such as `without n1's vote request of term 2 to n3`. */
  readonly description: string;
  /** Such as `without n1's vote request of term 2 to n3: no violation; n2 becomes leader of term 2`. */
  readonly sentence: string;
  /** Index of the first event that differs. Undefined if the change has no effect. */
  readonly firstDifference: number | undefined;
}

export interface FailureFile {
  readonly name: string;
  readonly text: string;
}

export interface SimulatorCall {
  readonly id: number;
  readonly name: keyof Simulator;
  readonly args: readonly unknown[];
}

export interface SimulatorAnswer {
  readonly id: number;
  readonly result?: unknown;
  /** The message of the error, if there was one. */
  readonly error?: string;
}
