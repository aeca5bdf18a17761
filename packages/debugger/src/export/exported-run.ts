/** A failing run as the export formats see it. */
import type { Failure } from '@barksim/sim-core';
import type { TracedEvent } from '../model/run-event.ts';

export interface ExportedRun {
  readonly failure: Failure;
  /** The events to export. */
  readonly events: readonly TracedEvent[];
  /** All events up to the violation, for causes that are not exported. */
  readonly allEvents: readonly TracedEvent[];
}
