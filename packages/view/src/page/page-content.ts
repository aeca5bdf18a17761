/** The data that `barksim view` embeds in the page. */
import type { EventDetails, ExposedValue, FieldTable, HandlerTrace } from '@barksim/debugger';
import type { SourcePlace } from '@barksim/sim-core';
import type { DifferentRun, OpenRun, SavedRun } from '../simulator/simulator.ts';

export interface PageContent {
  /** The first line of the scenario's description. */
  readonly summary: string;
  readonly runs: readonly ShownRun[];
}

export interface ShownRun {
  /** The tab's title, such as `Smallest run`. */
  readonly title: string;
  /** The scenario name, followed by the seed if the seed alone reproduces the run. */
  readonly name: string;
  readonly saved: SavedRun;
  /** The command that reproduces the run. */
  readonly command: string;
  /** The source files referred to by the failure's explanation, `handlers` or `precomputed`. */
  readonly sources: readonly SourceFile[];
  /** The code that ran in the events listed under "What happened" in the report. */
  readonly handlers?: readonly HandlerTrace[];
  /** The run's recorded events, if the browser can't execute the run itself. */
  readonly precomputed?: PrecomputedRun;
  /** Set instead of `precomputed` if the seed failed to reproduce the run. */
  readonly different?: DifferentRun;
}

export interface PrecomputedRun extends Omit<OpenRun, 'id'> {
  /** State changes, causes and payloads for the run's last events. Earlier events are omitted to save space. */
  readonly details: readonly EventDetails[];
  /** Tables of the nodes' state fields, covering the events from index `first` onward. */
  readonly fields?: { readonly first: number; readonly tables: readonly FieldTable[] };
  /** Source locations, sorted by event. */
  readonly places: readonly EventPlace[];
  /** The values that processes published with `expose`, as of the violation or the end of a passing run. */
  readonly exposed: readonly ExposedValue[];
}

/** A source location associated with an event. */
export interface EventPlace extends SourcePlace {
  readonly eventIndex: number;
}

export interface SourceFile {
  readonly file: string;
  /** The file's contents, with credentials masked. */
  readonly text: string;
}

/** The ids of the elements that hold the page's gzipped, base64-encoded data. */
export const CONTENT_ID = 'content';
export const SIMULATOR_ID = 'simulator';
/** The id of the root element. Until the run has loaded, it shows the failure's explanation as static HTML. */
export const APP_ID = 'app';
