/** Charts for transactions and Jepsen's checks. They highlight the operations that prove a violation (the witness). */
import { describeValue } from '../history/describe-operation.ts';
import type { OperationId } from '../history/operation.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { describeTransaction, nameOf, type Transaction } from '../transactions/transaction.ts';
import type { ChartLane } from './history-chart.ts';

const MAX_BARS = 400;
/** How many operations to show before the first one that is involved in the violation. */
const MAX_BEFORE_WITNESS = 20;

export function transactionLanes(transactions: readonly Transaction[], witness: ReadonlySet<OperationId>): ChartLane[] {
  const sessions = Map.groupBy(nearestTo(witness, transactions), ({ session }) => session);
  return [...sessions].map(([session, members]) => ({
    name: `session ${session}`,
    bars: members.map((transaction, index) => {
      const { id, steps, invokedOrder, returnedOrder } = transaction;
      const described = steps.map(({ f, key, value }) => `${f} ${describeValue(key)} ${describeValue(value)}`);
      // If the history has no timestamps, space each session's transactions evenly.
      const hasTimes = invokedOrder !== -Infinity;
      return {
        id,
        label: `${nameOf(transaction)} ${described.join(', ')}`,
        text: describeTransaction(transaction),
        from: hasTimes ? invokedOrder : index * 10,
        to: hasTimes ? returnedOrder : index * 10 + 8,
        role: 'open',
        isWitness: witness.has(id),
      };
    }),
  }));
}

export function operationLanes(operations: readonly ParsedOperation[], witness: ReadonlySet<OperationId>): ChartLane[] {
  const processes = Map.groupBy(nearestTo(witness, operations), ({ process }) => process);
  return [...processes].map(([process, members]) => ({
    name: `process ${process}`,
    bars: members.map(({ id, f, argument, result, outcome, invokedOrder, returnedOrder }) => {
      const value = describeValue(outcome === 'ok' ? (result ?? argument) : argument);
      return {
        id,
        label: `${f} ${value}`,
        text: `op${id} ${f} ${value} (${outcome})`,
        from: invokedOrder,
        to: returnedOrder,
        role: 'open',
        isWitness: witness.has(id),
      };
    }),
  }));
}

function nearestTo<Item extends { readonly id: OperationId }>(
  witness: ReadonlySet<OperationId>,
  items: readonly Item[],
): readonly Item[] {
  if (items.length <= MAX_BARS) return items;
  const first = Math.max(0, items.findIndex(({ id }) => witness.has(id)) - MAX_BEFORE_WITNESS);
  return items.filter(({ id }, place) => witness.has(id) || (place >= first && place < first + MAX_BARS));
}
