/**
 * The change of a branch. Events are numbers of the run that the branch starts from. The plan of the branch names them as
 * interventions do, so that it stays valid when the program changes.
 */
import type { Intervention, Micros, NodeId } from '@barksim/sim-core';

export type BranchChange =
  /** Loses the message that the event handled, or removes its timer. */
  | { readonly action: 'drop'; readonly event: number }
  /** Delays the message or timer. */
  | { readonly action: 'delay'; readonly event: number; readonly delayMicros: Micros }
  /** Delivers the message a second time. */
  | { readonly action: 'duplicate'; readonly event: number }
  /** Lets the timer fire as soon as it is set. */
  | { readonly action: 'fire'; readonly event: number }
  /** Crashes the node after the event. Default: for one second. */
  | { readonly action: 'crash'; readonly event: number; readonly node: NodeId; readonly durationMicros?: Micros }
  /** Leaves out a fault. `fault` is its position in the plan, or the `faultKindOf` the interventions to remove. */
  | { readonly action: 'without'; readonly fault: number | string }
  /** Draws all random numbers after the event from another seed. */
  | { readonly action: 'reseed'; readonly event: number; readonly seed: string };

/** Returns the kind of fault that a story shows for an intervention, or undefined if it only reorders events. */
export function faultKindOf({ action }: Intervention): string | undefined {
  if (action === 'at' || action === 'never') return undefined;
  return action === 'skip' ? 'drop' : action;
}

/** The run has nothing that the change could affect. The message says what was expected. */
export class ChangeError extends Error {
  override readonly name = 'ChangeError';
}
