/**
 * Describes the single change that turns a run into a what-if branch. `event` is an event index in the original run.
 * The branch's plan refers to a message, timer or time instead, so it stays valid when the program changes.
 */
import type { Intervention, Micros, NodeId } from '@barksim/sim-core';

export type BranchChange =
  /** Drops the message that the event handled, or cancels its timer. */
  | { readonly action: 'drop'; readonly event: number }
  /** Delays the message or timer. */
  | { readonly action: 'delay'; readonly event: number; readonly delayMicros: Micros }
  /** Delivers the message a second time. */
  | { readonly action: 'duplicate'; readonly event: number }
  /** Fires the timer as soon as it is set. */
  | { readonly action: 'fire'; readonly event: number }
  /** Crashes the node after the event. It restarts one second later. */
  | { readonly action: 'crash'; readonly event: number; readonly node: NodeId }
  /** Removes the fault at this index in the plan. A string such as `drop` removes all such per-message faults. */
  | { readonly action: 'without'; readonly fault: number | string }
  /** Draws all random numbers after the event from a different seed. */
  | { readonly action: 'reseed'; readonly event: number; readonly seed: string };

/**
 * Returns the fault name that reports use for a change to one message or timer, such as `drop`. Returns undefined for
 * `at` and `never`, which only control the order of events.
 */
export function faultKindOf({ action }: Intervention): string | undefined {
  if (action === 'at' || action === 'never') return undefined;
  return action === 'skip' ? 'drop' : action;
}

/** Thrown when a change doesn't apply to the run. The message says what was expected. */
export class ChangeError extends Error {
  override readonly name = 'ChangeError';
}
