/** Feeds bytes to a reader and formats the resulting events as lines. */
import { onTestFinished } from 'vitest';
import type { CallEvent } from '../src/calls/call.ts';
import { ConnectionReader, type Reading } from '../src/connections/connection-reader.ts';
import { PROTOCOLS } from '../src/detector.ts';
import type { Protocol } from '../src/protocol.ts';

/** Bytes from the client or server, or the end of the connection. */
export type Step = readonly [from: 'client' | 'server' | 'end', bytes: string];

export interface FeedOptions {
  /** The size of the chunks in which bytes are delivered. */
  readonly pieceBytes?: number;
}

/** Adds a protocol to the registry for the rest of the test. */
export function register(protocol: Protocol): void {
  (PROTOCOLS as Protocol[]).push(protocol);
  onTestFinished(() => void (PROTOCOLS as Protocol[]).pop());
}

export function eventsOf(steps: readonly Step[], { pieceBytes = Infinity }: FeedOptions = {}): CallEvent[] {
  const reader = new ConnectionReader({ server: 'peer', keepsBodies: true });
  const readings: Reading[] = [];
  for (const [from, bytes] of steps) {
    if (from === 'end') readings.push(...reader.end(bytes));
    else {
      // Deliver the first write in one chunk, because it is used to detect the protocol.
      const size = reader.protocol === undefined ? Infinity : pieceBytes;
      for (let at = 0; at < bytes.length; at += size) {
        const piece = bytes.slice(at, at + size);
        readings.push(...(from === 'client' ? reader.fromClient(piece) : reader.fromServer(piece)));
      }
    }
  }
  return readings.flatMap(({ events }) => events);
}

/** Returns a line for each start and end of a call, and for each push. */
export function linesOf(steps: readonly Step[], options?: FeedOptions): string[] {
  return eventsOf(steps, options).flatMap((event) => {
    if (event.type === 'push') return `push ${event.describe()}`;
    if (event.type === 'call') return `${event.call.kind}: ${event.call.describe().title}`;
    if (!('describe' in event)) return [];
    const { outcome, isFailed } = event.describe();
    return `${event.type} ${event.call.describe().title} -> ${outcome}${isFailed ? '!' : ''}`;
  });
}
