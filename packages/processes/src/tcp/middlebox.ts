/** The state of one connection in a NAT gateway or a firewall. The end that has opened the connection keeps this. */
import type { Micros } from '@barksim/sim-core';

export class Middlebox {
  /**
   * The fate of segments. The faults `idle-drop` and `dead-connection` change this permanently. `reset-server` drops those
   * of the client, and answers those of the server with a reset.
   */
  action: 'pass' | 'drop' | 'reset' | 'reset-server' = 'pass';
  onForget: (() => void) | undefined = undefined;
  hasLostData = false;
  /** The longest time between two segments so far. */
  longestIdleMicros: Micros = 0;
  #lastSegmentMicros: Micros | undefined = undefined;

  /** Whether the connection is lost, and the client is never told. */
  get isSilent(): boolean {
    return this.action === 'drop' || this.action === 'reset-server';
  }

  /** Stops passing the segments of the connection. */
  forget(action: Exclude<Middlebox['action'], 'pass'>): void {
    const wasKnown = this.action === 'pass';
    this.action = action;
    if (wasKnown) this.onForget?.();
  }

  /** Returns the time since the last segment. */
  idleMicros(nowMicros: Micros): Micros {
    return nowMicros - (this.#lastSegmentMicros ?? nowMicros);
  }

  /** Returns whether a segment gets through, in either direction. */
  passes(nowMicros: Micros): boolean {
    this.longestIdleMicros = Math.max(this.longestIdleMicros, this.idleMicros(nowMicros));
    this.#lastSegmentMicros = nowMicros;
    return this.action === 'pass';
  }
}
