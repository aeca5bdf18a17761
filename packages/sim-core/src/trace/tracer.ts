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
