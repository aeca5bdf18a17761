/** The protocol between the page and the simulator, which runs in a web worker unless the run is precomputed. */
import type { Branch, BranchChange, EventDetails, RunOverview } from '@barksim/debugger';
import type { Failure, Story } from '@barksim/sim-core';

/** A previously executed run, whether it passed or failed. */
export interface SavedRun
  extends
    Pick<Failure, 'scenario' | 'seed' | 'options' | 'plan' | 'events' | 'simulatedMicros' | 'fingerprint'>,
    Partial<Pick<Failure, 'violation' | 'foundIn' | 'story'>> {}

export interface Simulator {
  /** Replays a saved run. */
  open(saved: SavedRun): OpenRun | DifferentRun;
  /** Returns an event's details. `run` is the id of an open run. */
  describe(run: number, event: number): EventDetails;
  /** Replays an open run with one change. */
  branch(run: number, change: BranchChange): OpenBranch;
  /** Returns the failure file for a run that violates a property. */
  save(run: number): FailureFile;
}

/** A run that is ready to display, along with its report's `look at` event. */
export interface OpenRun extends Pick<Story, 'focus'> {
  readonly id: number;
  readonly run: RunOverview;
}

/** A replay that didn't match the saved run, and therefore isn't displayed. */
export interface DifferentRun {
  /** The fingerprint that the replay produced. */
  readonly fingerprint: string;
}

export interface OpenBranch extends OpenRun, Omit<Branch, 'timeline'> {}

export interface FailureFile {
  readonly name: string;
  readonly text: string;
}

export interface SimulatorCall {
  readonly id: number;
  readonly name: keyof Simulator;
  readonly args: readonly unknown[];
}

export interface SimulatorReply {
  readonly id: number;
  readonly result?: unknown;
  /** The error message, if the call failed. */
  readonly error?: string;
}
