/**
 * Infers dependencies and anomalies from register reads and writes, like Elle's rw-register. Every value is written
 * once, so a read identifies the write it saw. Nil is the first version. The order of the others is unknown.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { addToGroup } from '../history/add-to-group.ts';
import type { Inference } from './check-anomalies.ts';
import { READ_WRITE, WRITE_READ } from './dependency-graph.ts';
import { NIL, resolveReads } from './register-reads.ts';
import { indexWrites, nameOf, type Transaction, type Write } from './transaction.ts';

export function inferRegisterVersions(transactions: readonly Transaction[], { report, graph, notes }: Inference): void {
  const writes = indexWrites(transactions, 'w');
  const { reads, problems } = resolveReads(transactions, writes);
  for (const { name, explanation, transactions: members } of problems) {
    if (name === 'garbage-read') notes.push(`${explanation}; the value is assumed to predate the history`);
    else report(name === 'non-repeatable-read' ? 'internal' : name, explanation, members);
  }
  const isVisible = ({ by, isFinal }: Write): boolean => isFinal && transactions[by]!.outcome !== 'aborted';
  /** For each version, the transactions that read it and then wrote its key. */
  const updates = new Map<string, { readonly transaction: Transaction; readonly about: string }[]>();
  for (const [reader, transaction] of transactions.entries()) {
    for (const { key, version, write } of reads[reader]!.filter(({ isFirst }) => isFirst)) {
      const steps = transaction.steps.filter((step) => canonicalText(step.key) === key);
      const label = describeValue(steps[0]!.key);
      const about = `${label} = ${version}`;
      if (steps.some(({ f }) => f === 'w')) addToGroup(updates, `${key} ${version}`, { transaction, about });
      if (write !== undefined && isVisible(write)) graph.add(write.by, reader, WRITE_READ, about);
      if (version !== NIL) continue;
      for (const [next, missed] of writes.get(key) ?? [])
        if (next !== NIL && isVisible(missed))
          graph.add(reader, missed.by, READ_WRITE, `${label}: saw ${NIL}, not ${next}`);
    }
  }
  for (const rivals of updates.values()) {
    if (rivals.length < 2) continue;
    const members = rivals.map(({ transaction }) => transaction);
    report('lost-update', `${members.map(nameOf).join(' and ')} read ${rivals[0]!.about} and then wrote it`, members);
  }
}
