/** Interns the client histories that a search encounters, since many states share the same history. */
import type { NodeId, OperationRecord } from '@barksim/sim-core';
import type { HistoryStep } from './node-run.ts';
import { encode } from './plain-data.ts';

export class Histories {
  readonly #histories: (readonly OperationRecord[])[] = [[]];
  readonly #numbers = new Map<string, number>([['[]', 0]]);
  /** Memoizes `continue`, by history number and then by the identity of its `steps` array. */
  readonly #continued: Map<readonly HistoryStep[], number>[] = [new Map()];
  /** All operations end at this virtual time, because the search has no clock. */
  readonly #atMicros: number;

  constructor(atMicros: number) {
    this.#atMicros = atMicros;
  }

  /** Appends `steps` to a history and returns the resulting history's number. History 0 is the empty history. */
  continue(history: number, client: NodeId, steps: readonly HistoryStep[]): number {
    const continued = this.#continued[history]!;
    let next = continued.get(steps);
    if (next === undefined) {
      const records = steps.reduce((before, step) => this.#apply(before, client, step), this.#histories[history]!);
      next = this.#add(inCanonicalOrder(records));
      continued.set(steps, next);
    }
    return next;
  }

  get count(): number {
    return this.#histories.length;
  }

  operationsOf(history: number): readonly OperationRecord[] {
    return this.#histories[history]!;
  }

  #add(records: readonly OperationRecord[]): number {
    return this.#numbers.getOrInsertComputed(encode(records), () => {
      this.#continued.push(new Map());
      return this.#histories.push(records) - 1;
    });
  }

  #apply(records: readonly OperationRecord[], client: NodeId, step: HistoryStep): readonly OperationRecord[] {
    const order =
      1 + Math.max(0, ...records.map(({ invokedOrder, returnedOrder }) => Math.max(invokedOrder, returnedOrder)));
    const atMicros = this.#atMicros;
    if (step.kind === 'invoke') {
      const { id, operation } = step;
      const ends = { outcome: 'open' as const, result: undefined, returnedAtMicros: 0, returnedEventIndex: 0 };
      return [
        ...records,
        { id, client, operation, invokedAtMicros: atMicros, invokedOrder: order, returnedOrder: 0, ...ends },
      ];
    }
    const { id, outcome, result } = step;
    const returnedOrder = outcome === 'unknown' ? 0 : order;
    return records.map((record) =>
      record.id === id ? { ...record, outcome, result, returnedAtMicros: atMicros, returnedOrder } : record,
    );
  }
}

/**
 * Renumbers invocations and returns so that equivalent histories compare equal. Adjacent invocations can be swapped,
 * and so can adjacent returns, because that doesn't change which operations overlap.
 */
function inCanonicalOrder(records: readonly OperationRecord[]): readonly OperationRecord[] {
  const steps = records
    .flatMap((record) => [
      { record, order: record.invokedOrder, isReturn: false },
      ...(record.returnedOrder > 0 ? [{ record, order: record.returnedOrder, isReturn: true }] : []),
    ])
    .sort((left, right) => left.order - right.order);
  let phase = 0;
  const phases = steps.map(({ isReturn }, at) =>
    at > 0 && steps[at - 1]!.isReturn !== isReturn ? (phase += 1) : phase,
  );
  const ranks = steps
    .map((step, at) => ({ ...step, phase: phases[at]! }))
    .sort(
      (left, right) => left.phase - right.phase || left.record.client - right.record.client || left.order - right.order,
    );
  const orders = new Map(ranks.map(({ order }, at) => [order, at + 1]));
  return records
    .map((record) => ({
      ...record,
      invokedOrder: orders.get(record.invokedOrder)!,
      returnedOrder: orders.get(record.returnedOrder) ?? 0,
    }))
    .sort((left, right) => left.invokedOrder - right.invokedOrder);
}
