/** A connection's state in a NAT gateway or firewall. It's stored at the client end. */
import type { Micros } from '@barksim/sim-core';

export class Middlebox {
  /**
   * How the NAT or firewall treats segments. The `idle-drop` and `dead-connection` faults change this permanently.
   * `reset-server` drops the client's segments and responds to the server's with a reset.
   */
  action: 'pass' | 'drop' | 'reset' | 'reset-server' = 'pass';
  onForget: (() => void) | undefined = undefined;
  hasLostData = false;
  /** The longest time between two segments so far. */
  longestIdleMicros: Micros = 0;
  #lastSegmentMicros: Micros | undefined = undefined;

  /** Whether the connection was dropped without notifying the client. */
  get isSilent(): boolean {
    return this.action === 'drop' || this.action === 'reset-server';
  }

  /** Stops forwarding the connection's segments. */
  forget(action: Exclude<Middlebox['action'], 'pass'>): void {
    const wasKnown = this.action === 'pass';
    this.action = action;
    if (wasKnown) this.onForget?.();
  }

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
