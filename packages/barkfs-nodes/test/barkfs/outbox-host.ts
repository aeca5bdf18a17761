/** A host for testing individual handlers. It records messages immediately, even those that must wait for a sync. */
import type { NodeId, NodeProgram } from '@barksim/sim-core';
import { ScriptedHost } from '@barksim/sim-core/testing';
import type { BarkfsMessage } from '../../src/barkfs/messages.ts';

export interface SentMessage {
  readonly to: NodeId;
  readonly message: BarkfsMessage;
  /** Sent through `sendWhenDurable`. */
  readonly whenDurable: boolean;
}

export class OutboxHost extends ScriptedHost<BarkfsMessage, any> {
  #sent: SentMessage[] = [];
  override monotonicMicros = 1_000;

  override send(to: NodeId, message: BarkfsMessage): void {
    this.#sent.push({ to, message, whenDurable: false });
  }

  override sendWhenDurable(to: NodeId, message: BarkfsMessage): void {
    this.#sent.push({ to, message, whenDurable: true });
  }

  /** Returns the messages sent since the last call. */
  takeSent(): SentMessage[] {
    return this.#sent.splice(0);
  }
}

/** Completes pending disk syncs and reads and fires their timers, until none are left. */
export function settle<State>(
  program: NodeProgram<State, BarkfsMessage, any, any>,
  state: State,
  host: ScriptedHost<BarkfsMessage, any>,
): void {
  for (;;) {
    const ended = host.endSync();
    for (const [id, { timer }] of host.timers) {
      if (!timer.type.endsWith('-loaded')) continue;
      host.cancelTimer(id);
      ended.push(timer);
    }
    if (ended.length === 0) return;
    for (const timer of ended) program.onTimer(state, timer, host);
  }
}
