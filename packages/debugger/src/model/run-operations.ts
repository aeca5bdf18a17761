/** Collects the operations that a run's clients recorded, as plain JSON. */
import type { OperationId, OperationRecord, TimelineEvent } from '@barksim/sim-core';
import type { RunModel } from './run-model.ts';
import { describeOperand, describeOperation } from '../rendering/short-texts.ts';
import { operationsNamedBy, type OperationStep } from './trace-facts.ts';

type Outcome = OperationRecord['outcome'];

export interface RunOperation {
  readonly client: string;
  /** A description of the operation, such as `get key "x"`. */
  readonly call: string;
  /** What the violation calls the operation, such as `op7`. Missing if the violation isn't about it. */
  readonly name?: string;
  /** Index of the event in which the operation started. */
  readonly start: number;
  /** Index of the event in which the operation ended. Missing if it never did. */
  readonly end?: number;
  readonly outcome: Outcome;
  /** The returned value, or the reason if the outcome isn't `ok`. Missing for a write that returns nothing. */
  readonly result?: string;
  /** True if the violation refers either to this operation or to the event in which it ended. */
  readonly isConflicting: boolean;
}

/** Creates a collector. Call `add` with each event. `byId` has the operations so far, ordered by start time. */
export function followOperations({ nodes, violation }: RunModel) {
  const named = operationsNamedBy(violation);
  const operations = new Map<OperationId, RunOperation>();
  const writes = new Set<OperationId>();

  function begin(start: number, client: string, { id, operation }: OperationStep): void {
    const narrated = nodes.narratorOf(client).operation?.(operation, nodes.names);
    const call = narrated ?? describeOperation(operation);
    const name = named.has(id) && { name: `op${id}` };
    operations.set(id, { client, call, ...name, start, outcome: 'open', isConflicting: named.has(id) });
    if (operation?.value !== undefined) writes.add(id);
  }

  function complete(end: number, outcome: Outcome, { id, result = null }: OperationStep): void {
    const started = operations.get(id);
    if (started === undefined) return;
    const describe = outcome === 'ok' ? nodes.narratorOf(started.client).result : String;
    const hasResult = result !== null || !writes.has(id);
    operations.set(id, {
      ...started,
      end,
      outcome,
      ...(hasResult && { result: describe?.(result) ?? describeOperand(result) }),
      isConflicting: named.has(id) || end === violation?.eventIndex || end === violation?.evidence,
    });
  }

  return {
    add({ index, lines }: TimelineEvent): void {
      for (const { kind, node, type, data } of lines) {
        if (kind === 'invoke') begin(index, node!, data as OperationStep);
        if (kind === 'return') complete(index, type as Outcome, data as OperationStep);
      }
    },
    byId: operations,
  };
}
