/** The text that an editor shows while it debugs a run: a line for each event. Breakpoints on its lines stop there. */
import { formatMicros } from '@barksim/sim-core';
import { summaryOf } from '../model/run-event.ts';
import type { RunModel } from '../model/run-model.ts';

/** Longer runs show only the events before the violation, or before the end. */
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

  /** Lines count from 1. Returns undefined if the document does not have the event. */
  lineOf(event: number): number | undefined {
    return event < this.#first || event > this.#last ? undefined : event - this.#first + 1;
  }

  eventAt(line: number): number | undefined {
    const event = this.#first + line - 1;
    return this.lineOf(event) === undefined ? undefined : event;
  }
}
