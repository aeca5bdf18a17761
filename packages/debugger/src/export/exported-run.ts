/** The input that all export formats share. */
import type { Failure } from '@barksim/sim-core';
import type { TracedEvent } from '../model/run-event.ts';
import type { RunOperation } from '../model/run-operations.ts';

export interface ExportedRun {
  readonly failure: Failure;
  /** The events to export. */
  readonly events: readonly TracedEvent[];
  /** All events up to the violation. Used to follow causality through events that aren't exported. */
  readonly allEvents: readonly TracedEvent[];
  readonly operations: readonly RunOperation[];
}
