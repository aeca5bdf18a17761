/** What `barksim view` writes into the page. */
import type { EventDetails, ExposedValue, FieldTable, HandlerTrace } from '@barksim/debugger';
import type { SourcePlace } from '@barksim/sim-core';
import type { DifferentRun, OpenRun, SavedRun } from '../simulator/simulator.ts';

export interface PageContent {
  /** The first line of the scenario's description. */
  readonly summary: string;
  readonly runs: readonly ShownRun[];
}

export interface ShownRun {
  /** Such as `Smallest run`. */
  readonly title: string;
  /** The scenario, and the seed that gives the run by itself. */
  readonly name: string;
  readonly saved: SavedRun;
  /** The command that repeats the run. */
  readonly command: string;
  /** The user's files that the story, the handlers or the precomputed run name. */
  readonly sources: readonly SourceFile[];
  /** The code that ran in the story's events. */
  readonly handlers?: readonly HandlerTrace[];
  /** The run itself, if the page cannot execute it. */
  readonly precomputed?: PrecomputedRun;
  /** Takes the place of `precomputed` if the seed did not repeat the run. */
  readonly different?: DifferentRun;
}

export interface PrecomputedRun extends Omit<OpenRun, 'id'> {
  /** Details of the last events. */
  readonly details: readonly EventDetails[];
  /** The tables of fields, for the events from `first` on. */
  readonly fields?: { readonly first: number; readonly tables: readonly FieldTable[] };
  /** Ordered by event. */
  readonly places: readonly EventPlace[];
  /** At the violation, or else at the end. */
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
