/** What `barksim view` writes into the page. */
import type { EventDetails, ExposedValue, RunOverview } from '@barksim/debugger';
import type { Failure, SourcePlace } from '@barksim/sim-core';
import type { DifferentRun } from '../simulator/simulator.ts';

export interface PageContent {
  readonly runs: readonly FailureRun[];
}

export interface FailureRun {
  /** Such as `Smallest run`. */
  readonly title: string;
  /** The scenario, and the seed that fails by itself. */
  readonly name: string;
  readonly failure: Failure;
  /** The command that runs the failure again. */
  readonly command: string;
  /** The run itself, if the page cannot execute it. */
  readonly recording?: RunRecording;
  /** Takes the place of the recording if the seed did not repeat the failure. */
  readonly different?: DifferentRun;
}

export interface RunRecording {
  readonly run: RunOverview;
  /** Details of the last events. */
  readonly details: readonly EventDetails[];
  /** Ordered by event. */
  readonly places: readonly EventPlace[];
  /** The user's files that the places name. */
  readonly sources: readonly SourceFile[];
  /** At the violation. */
  readonly exposed: readonly ExposedValue[];
}

/** A line of the user's code that belongs to an event. */
export interface EventPlace extends SourcePlace {
  readonly eventIndex: number;
}

export interface SourceFile {
  readonly file: string;
  /** Without credentials. */
  readonly text: string;
}

/** Ids of the elements with the data of the page, which is gzipped and in base64. */
export const CONTENT_ID = 'content';
export const SIMULATOR_ID = 'simulator';
/** Contains the story as plain HTML until the run is ready. */
export const APP_ID = 'app';
