/** Finds the write that each register read saw, and the reads that no order of the transactions can explain. */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { nameOf, type Anomaly, type Transaction, type Write, type WriteIndex } from './transaction.ts';

export const NIL = canonicalText(null);

export interface RegisterRead {
  readonly key: string;
  readonly version: string;
  /** Undefined if the read returned nil or a value that was never written. */
  readonly write: Write | undefined;
  /** Whether this is the transaction's first read of the key. */
  readonly isFirst: boolean;
}

/**
 * Returns each committed transaction's reads, except those that follow its own write to the key. Each problem's
 * `explanation` is a clause for the caller to complete.
 */
export function resolveReads(
  transactions: readonly Transaction[],
  writes: WriteIndex,
): { reads: RegisterRead[][]; problems: Anomaly[] } {
  const problems: Anomaly[] = [];

  function readsOf(reader: Transaction): RegisterRead[] {
    const reads: RegisterRead[] = [];
    const written = new Map<string, string>();
    const lastRead = new Map<string, string>();
    for (const step of reader.steps) {
      const key = canonicalText(step.key);
      const version = canonicalText(step.value);
      if (step.f === 'w') {
        written.set(key, version);
        continue;
      }
      const report = (name: string, reason: string, ...others: Transaction[]): void => {
        const read = `${nameOf(reader)} read ${describeValue(step.key)} = ${describeValue(step.value)}`;
        problems.push({ name, transactions: [reader, ...others], explanation: `${read}, ${reason}` });
      };
      const write = version === NIL ? undefined : writes.get(key)?.get(version);
      const own = written.get(key);
      if (own === undefined) {
        const previous = lastRead.get(key);
        if ((previous ?? version) !== version) report('non-repeatable-read', `but it had previously read ${previous}`);
        lastRead.set(key, version);
        reads.push({ key, version, write, isFirst: previous === undefined });
      } else if (own !== version) {
        report('internal', `but it had previously written ${own}`);
      }
      const writer = write && transactions[write.by];
      if (writer === undefined) {
        if (version !== NIL) report('garbage-read', 'which was never written');
      } else if (writer === reader) {
        if (own === undefined) report('future-read', 'but it did not write this value until later');
      } else if (writer.outcome === 'aborted') {
        report('G1a', `but ${nameOf(writer)}, which wrote this value, was aborted`, writer);
      } else if (!write!.isFinal) {
        report('G1b', `but ${nameOf(writer)} overwrote this value before it committed`, writer);
      }
    }
    return reads;
  }

  return { reads: transactions.map((each) => (each.outcome === 'committed' ? readsOf(each) : [])), problems };
}
