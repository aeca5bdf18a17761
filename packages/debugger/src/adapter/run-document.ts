/** The document an editor shows while debugging a run. It has one line per event, and accepts breakpoints. */
import { formatMicros } from '@barksim/sim-core';
import { summaryOf } from '../model/run-event.ts';
import type { RunModel } from '../model/run-model.ts';

/** Maximum number of events listed. Longer runs show the last events before the violation or the end of the run. */
const MAX_LINES = 5_000;

export class RunDocument {
  readonly #model: RunModel;
  readonly #first: number;
  readonly #last: number;

  constructor(model: RunModel) {
    this.#model = model;
    this.#last = model.violation?.eventIndex ?? model.timeline.totalEvents;
    this.#first = Math.max(1, this.#last - MAX_LINES + 1);
  }

  get text(): string {
    const events = this.#model.narrate(this.#first, this.#last).describeEvents();
    return events
      .map((event) => `#${event.index}  ${formatMicros(event.atMicros)}  ${summaryOf(event).replaceAll(/\s+/g, ' ')}`)
      .join('\n');
  }

  /** Returns the event's 1-based line number, or undefined if the event isn't in the document. */
  lineOf(event: number): number | undefined {
    return event < this.#first || event > this.#last ? undefined : event - this.#first + 1;
  }

  eventAt(line: number): number | undefined {
    const event = this.#first + line - 1;
    return this.lineOf(event) === undefined ? undefined : event;
  }
}
