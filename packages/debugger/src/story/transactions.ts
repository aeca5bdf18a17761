/** A story tells a transaction whole, or not at all. */
import type { TransactionKey } from '../model/trace-facts.ts';

const MAX_TRANSACTIONS = 4;
/** Of a longer transaction, only the start and the end are told. */
const MAX_STEPS = 12;

/** A statement, or something else that happens to a transaction. */
export interface TransactionStep {
  readonly eventIndex: number;
  /** Its own transaction, and then those that it waits for. */
  readonly transactions?: readonly TransactionKey[];
}

/** Returns the steps of the first transactions in `ranked`, and of those that they wait for, each with its remarks. */
export function tellTransactions<Step extends TransactionStep>(
  ranked: readonly TransactionKey[],
  all: readonly Step[],
): Map<Step, string[]> {
  const told = new Map<Step, string[]>();
  const keys = new Set<TransactionKey>();
  const tell = (key: TransactionKey): void => {
    if (keys.has(key) || keys.size === MAX_TRANSACTIONS) return;
    keys.add(key);
    const steps = all.filter(({ transactions }) => transactions?.[0] === key);
    const blockers = steps.flatMap(({ transactions }) => transactions!);
    const [first, ...omitted] = steps.splice(MAX_STEPS / 2, Math.max(0, steps.length - MAX_STEPS));
    for (const step of steps) told.set(step, []);
    if (first !== undefined)
      told.set(first, omitted.length === 0 ? [] : [`${omitted.length} more until #${omitted.at(-1)!.eventIndex}`]);
    for (const blocker of blockers) tell(blocker);
  };
  for (const key of ranked) tell(key);
  return told;
}
