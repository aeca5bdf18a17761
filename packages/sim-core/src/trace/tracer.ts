/** Passes trace lines to a sink. Untraced worlds don't have a tracer, so they only pay for a null check. */
import type { Secrets } from './secrets.ts';
import type { EventPosition, TraceLine } from './trace-line.ts';

/** The kinds of trace line that begin an event. All other lines describe what happened during an event. */
export const EVENT_KINDS: ReadonlySet<string> = new Set([
  'message',
  'timer',
  'sync',
  'release',
  'restart',
  'fault',
  'heal',
  'fault-step',
  'deadline',
  'liveness',
]);

/** The kinds of trace line that are only sent to an `ActivityListener`. */
export const ACTIVITY_KINDS: ReadonlySet<string> = new Set(['call', 'connection', 'output', 'own-exit', 'crash']);

export type LineDetails = Pick<TraceLine, 'node' | 'from' | 'to' | 'type' | 'data' | 'fact'>;

export class Tracer {
  readonly #sink: (line: TraceLine) => void;
  readonly #position: () => EventPosition;
  readonly #secrets: Secrets;

  constructor(sink: (line: TraceLine) => void, position: () => EventPosition, secrets: Secrets) {
    this.#sink = sink;
    this.#position = position;
    this.#secrets = secrets;
  }

  get eventIndex(): number {
    return this.#position().eventIndex;
  }

  /** Adds a line for the current event, with its credentials masked. */
  within(kind: string, details: LineDetails): void {
    const { eventIndex, atMicros } = this.#position();
    const line = { i: eventIndex, atMicros, kind, ...details };
    if (details.data !== undefined) line.data = this.#secrets.mask(details.data);
    if (details.fact !== undefined) line.fact = this.#secrets.mask(details.fact);
    this.#sink(line);
  }
}

/** Groups trace lines by event. The first line must be the start of an event. */
export function groupByEvent(lines: readonly TraceLine[]): { header: TraceLine; lines: TraceLine[] }[] {
  const events: { header: TraceLine; lines: TraceLine[] }[] = [];
  for (const line of lines) {
    const current = events.at(-1);
    if (current?.header.i === line.i) current.lines.push(line);
    else events.push({ header: line, lines: [] });
  }
  return events;
}

/** Keeps the trace lines of the last `eventCount` events. */
export class LastEvents {
  readonly #lines: TraceLine[] = [];
  readonly eventCount: number;

  constructor(eventCount: number) {
    this.eventCount = eventCount;
  }

  add(line: TraceLine): void {
    this.#lines.push(line);
    // Remove old lines in batches, because removing from the front of an array is slow.
    if (this.#lines.length > 4096 && line.i - (this.#lines[0] as TraceLine).i > 2 * this.eventCount) this.#trim();
  }

  #trim(): void {
    const last = this.#lines.at(-1);
    if (last === undefined) return;
    const from = this.#lines.findIndex((line) => line.i > last.i - this.eventCount);
    this.#lines.splice(0, from);
  }

  lines(): readonly TraceLine[] {
    this.#trim();
    return this.#lines;
  }
}
