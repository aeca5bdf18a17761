/** The text that an editor shows while it debugs a run: a line for each event. Breakpoints on its lines stop there. */
import { formatMicros, type Timeline } from '@barksim/sim-core';
import { narrateEvents } from '../story/tell-events.ts';

/** Longer runs show only the events before the violation, or before the end. */
const MAX_LINES = 5_000;

export class RunDocument {
  readonly #timeline: Timeline;
  readonly #first: number;
  readonly #last: number;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#last = timeline.violation?.eventIndex ?? timeline.totalEvents;
    this.#first = Math.max(1, this.#last - MAX_LINES + 1);
  }

  get text(): string {
    return narrateEvents(this.#timeline, this.#first, this.#last)
      .map(({ index, atMicros, sentences }) => {
        const text = sentences.map((sentence) => sentence.text).join('; ');
        return `#${index}  ${formatMicros(atMicros)}  ${text.replaceAll(/\s+/g, ' ')}`;
      })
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
