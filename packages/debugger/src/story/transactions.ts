/** A story tells a short transaction whole. Of a long one, it tells the start, the end and the steps that matter. */
import type { TransactionKey } from '../model/trace-facts.ts';

const MAX_TRANSACTIONS = 4;
const MAX_STEPS = 12;

/** A statement, or something else that happens to a transaction. */
export interface TransactionStep {
  /** Its own transaction, and then those that it waits for. */
  readonly transactions?: readonly TransactionKey[];
}

/** Gets the steps of each told transaction. Returns a positive weight for each step that matters. */
export type WeighSteps<Step> = (transactions: readonly (readonly Step[])[]) => ReadonlyMap<Step, number>;

/** Returns the steps of the first transactions in `ranked`, and of those that they wait for, each with its remarks. */
export function tellTransactions<Step extends TransactionStep>(
  ranked: readonly TransactionKey[],
  all: readonly Step[],
  weigh?: WeighSteps<Step>,
): Map<Step, string[]> {
  const stepsByKey = new Map<TransactionKey, Step[]>();
  const add = (key: TransactionKey): void => {
    if (stepsByKey.has(key) || stepsByKey.size === MAX_TRANSACTIONS) return;
    const steps = all.filter(({ transactions }) => transactions?.[0] === key);
    stepsByKey.set(key, steps);
    for (const blocker of steps.flatMap(({ transactions }) => transactions!)) add(blocker);
  };
  for (const key of ranked) add(key);
  const weights = weigh?.([...stepsByKey.values()]) ?? new Map<Step, number>();
  const told = new Map<Step, string[]>();
  for (const steps of stepsByKey.values()) {
    const kept = steps.length <= MAX_STEPS ? steps : shorten(steps, weights);
    const remarks = kept === steps ? [] : [`${steps.length - kept.length} of its statements are left out`];
    for (const step of kept) told.set(step, step === steps[0] ? remarks : []);
  }
  return told;
}

/** Of steps with the same weight, those near the start and the end remain. If no step matters, all compete. */
function shorten<Step>(steps: readonly Step[], weights: ReadonlyMap<Step, number>): Step[] {
  const inner = steps
    .map((step, at) => ({ step, weight: weights.get(step) ?? 0, depth: Math.min(at, steps.length - 1 - at) }))
    .slice(1, -1);
  const relevant = inner.filter(({ weight }) => weight > 0);
  const best = (relevant.length > 0 ? relevant : inner).sort((a, b) => b.weight - a.weight || a.depth - b.depth);
  return [steps[0]!, ...best.slice(0, MAX_STEPS - 2).map(({ step }) => step), steps.at(-1)!];
}
