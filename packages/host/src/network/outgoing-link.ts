/**
 * Sends frames to one node, connecting on demand and reconnecting after failures. Frames are dropped if the node is
 * unreachable or too slow, which node programs must tolerate. Within a connection, they are never duplicated or
 * reordered.
 */
import type net from 'node:net';
import { totalBytes } from '../encoding.ts';
import type { Logger } from '../logger.ts';
import type { Metrics } from '../metrics.ts';

const MIN_BACKOFF_MILLIS = 20;
const MAX_BACKOFF_MILLIS = 500;
/** How often the receiver sends a heartbeat. TCP alone takes minutes to notice a dead machine. */
export const HEARTBEAT_MILLIS = 2_000;
const MAX_MISSED_HEARTBEATS = 5;
/** Batches up to this size are copied into one buffer, which is faster than writing each part. */
const MAX_JOINED_BYTES = 64 * 1_024;

export interface LinkOptions {
  readonly peer: string;
  /** Opens a connection to the peer, and calls `onReady` once frames can be sent on it. */
  readonly connect: (onReady: () => void) => net.Socket;
  readonly maxQueuedBytes: number;
  readonly log: Logger;
  readonly metrics: Metrics;
}

export class OutgoingLink {
  readonly #options: LinkOptions;
  #socket: net.Socket | undefined;
  #phase: 'idle' | 'connecting' | 'ready' | 'backoff' | 'closed' = 'idle';
  #queue: Uint8Array[][] = [];
  #queuedBytes = 0;
  #failures = 0;

  constructor(options: LinkOptions) {
    this.#options = options;
  }

  /** Queues a frame. Frames queued in the same event loop iteration are sent together. */
  send(frame: Uint8Array[]): void {
    if (this.#queuedBytes + (this.#socket?.writableLength ?? 0) > this.#options.maxQueuedBytes)
      return this.#options.metrics.dropped('queue-full');
    if (this.#queue.length === 0) setImmediate(() => this.#flush());
    this.#queue.push(frame);
    this.#queuedBytes += totalBytes(frame);
  }

  close(): void {
    this.#phase = 'closed';
    this.#socket?.destroy();
  }

  #flush(): void {
    if (this.#queue.length === 0) return;
    if (this.#phase === 'idle') this.#connect();
    if (this.#phase !== 'ready') return;
    const socket = this.#socket!;
    const bytes = this.#queuedBytes;
    const parts: Uint8Array[] = [];
    for (const frame of this.#takeQueue()) parts.push(...frame);
    this.#options.metrics.bytes('sent', bytes);
    if (bytes <= MAX_JOINED_BYTES) return void socket.write(Buffer.concat(parts, bytes));
    socket.cork();
    for (const part of parts) socket.write(part);
    socket.uncork();
  }

  #takeQueue(): Uint8Array[][] {
    this.#queuedBytes = 0;
    return this.#queue.splice(0);
  }

  #connect(): void {
    const { connect, log, peer } = this.#options;
    this.#phase = 'connecting';
    const socket = connect(() => {
      this.#phase = 'ready';
      this.#flush();
    });
    this.#socket = socket.setNoDelay();
    let missedHeartbeats = 0;
    let reason = 'closed by the peer';
    const watch = setInterval(() => {
      missedHeartbeats += 1;
      if (missedHeartbeats > MAX_MISSED_HEARTBEATS) socket.destroy(new Error('the node is not responding'));
    }, HEARTBEAT_MILLIS);
    socket.once('data', () => log('info', 'connected', { peer }));
    socket.on('data', () => (missedHeartbeats = this.#failures = 0));
    socket.on('error', (error) => (reason = error.message));
    socket.on('close', () => {
      clearInterval(watch);
      if (this.#phase !== 'closed') this.#backOff(reason);
    });
  }

  #backOff(reason: string): void {
    const { log, metrics, peer } = this.#options;
    if (this.#failures === 0) log('warn', 'disconnected', { peer, reason });
    metrics.dropped('unreachable', this.#takeQueue().length);
    this.#socket = undefined;
    this.#phase = 'backoff';
    const delayMillis = Math.min(MIN_BACKOFF_MILLIS * 2 ** this.#failures, MAX_BACKOFF_MILLIS);
    this.#failures += 1;
    setTimeout(() => {
      if (this.#phase === 'backoff') this.#phase = 'idle';
      this.#flush();
    }, delayMillis).unref();
  }
}
