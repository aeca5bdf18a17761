/** Checks the transactions that a run's clients have recorded as operations: `{ f: 'txn', value: steps }`. */
import type { HistoryVerdict } from '../check-prefixes.ts';
import { canonicalText } from '../history/canonical-text.ts';
import { describeOperation, describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { byInvocation, completedInOrder, isPending, type Operation } from '../history/operation.ts';
import type { Specification, ValueFlow } from '../models/specification.ts';
import { decideListAppend } from './check-anomalies.ts';
import { forbids, type TransactionLevel } from './consistency-models.ts';
import type { Transaction } from './transaction.ts';

type Step = readonly [f: 'r' | 'append', key: unknown, value: unknown];

/** The shape of transactions on lists. A reply repeats the request's steps, with the list in each read. */
export const LIST_TRANSACTIONS: Pick<Specification, 'name' | 'functions' | 'validate'> = {
  name: 'transactions',
  functions: ['txn'],
  validate(operation) {
    const { value: steps, result } = operation;
    if (!Array.isArray(steps) || !steps.every(isStep))
      throw malformedOperation(
        operation,
        `has the steps ${describeValue(steps)}`,
        "['r', key] or ['append', key, value]",
      );
    if (isPending(operation)) return;
    const hasAllSteps = Array.isArray(result) && result.length === steps.length;
    if (hasAllSteps && steps.every((step, place) => isReplyTo(step, result[place]))) return;
    const expected = `the steps ${describeValue(steps)}, with the list in each read`;
    throw malformedOperation(operation, `returned ${describeValue(result)}`, expected);
  },
};

/** The elements that a transaction appends, and the oldest element of each list that it reads. */
export const LIST_FLOW: Pick<ValueFlow, 'produces' | 'requires'> = {
  produces: ({ value }) => (value as Step[]).flatMap(([f, ...entry]) => (f === 'append' ? [canonicalText(entry)] : [])),
  requires: ({ result }) =>
    (result as Step[]).flatMap(([f, key, list]) =>
      f === 'r' && Array.isArray(list) && list.length > 0 ? [canonicalText([key, list[0]])] : [],
    ),
};

function isStep(step: unknown): step is Step {
  return Array.isArray(step) && (step[0] === 'r' || step[0] === 'append');
}

function isReplyTo([f, key, value]: Step, reply: unknown): boolean {
  if (!isStep(reply) || reply[0] !== f || canonicalText(reply[1]) !== canonicalText(key)) return false;
  return f === 'r' ? reply[2] === null || Array.isArray(reply[2]) : canonicalText(reply[2]) === canonicalText(value);
}

/**
 * Checks valid `operations`, and reports the anomaly with the fewest transactions. `refused` has the transactions that
 * the database aborted. Any response may have revealed the anomaly, so the verdict's `blocked` is the last one.
 */
export function checkTransactions(
  operations: readonly Operation[],
  refused: readonly Operation[],
  level: TransactionLevel,
): HistoryVerdict {
  const transactions = [
    ...operations.toSorted(byInvocation).map((each) => transactionOf(each, isPending(each) ? 'unknown' : 'committed')),
    ...refused.map((each) => transactionOf(each, 'aborted')),
  ];
  const { reason, anomalies } = decideListAppend(transactions, level);
  if (reason !== undefined) return { verdict: 'unknown', reason };
  const [anomaly] = anomalies
    .filter(({ name }) => forbids(level, name))
    .sort((one, other) => one.transactions.length - other.transactions.length);
  if (anomaly === undefined) return { verdict: 'ok' };
  const blocked = completedInOrder(operations).at(-1)!;
  const ids = new Set(anomaly.transactions.map(({ id }) => id));
  const witness = [...operations, ...refused].filter((each) => ids.has(each.id) || each === blocked).sort(byInvocation);
  const revealed = ids.has(blocked.id) ? '' : ` The reads of op${blocked.id} revealed this.`;
  // The anomaly quotes the steps that matter, and already says which transactions were aborted.
  const described = witness.filter((each) => !refused.includes(each)).map((each) => describeOperation(each, each.f));
  const explanation = `${anomaly.explanation}${revealed} Operations: ${described.join('; ')}.`;
  return { verdict: 'violation', blocked, witness, explanation };
}

function transactionOf(operation: Operation, outcome: Transaction['outcome']): Transaction {
  const { id, client, invokedOrder, returnedOrder } = operation;
  const isCommitted = outcome === 'committed';
  const steps = ((isCommitted ? operation.result : operation.value) as readonly Step[]).map(([f, key, value]) => ({
    f,
    key,
    value: isCommitted || f === 'append' ? value : undefined,
  }));
  return { id, session: client, outcome, steps, invokedOrder, returnedOrder };
}
