/**
 * Converts parsed operations for the linearizability checker. The rules depend on the tool that wrote the history:
 *
 * - A failed operation had no effect and is left out. The exception is a failed compare-and-set in an etcd log, which
 *   is kept because it shows that the value didn't match.
 * - An operation with an unknown outcome is pending. If it is a read, it is left out.
 * - A read of nil has an unknown result and is left out, as in Knossos. In Porcupine's logs, nil is a value.
 */
import { count, describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import type { Operation } from '../history/operation.ts';
import type { ParsedOperation } from './history-event.ts';

export interface ConversionRules {
  readonly hasNilReads: boolean;
  readonly hasFailedCas: boolean;
}

const READS = ['read', 'get'];
/** Operations whose recorded result is passed to the checker unchanged. */
const RETURNING = [...READS, 'dequeue', 'pop', 'contains'];

type Draft = { -readonly [Name in keyof Operation]: Operation[Name] };

export function toOperations(
  parsed: readonly ParsedOperation[],
  { hasNilReads, hasFailedCas }: ConversionRules,
): { readonly operations: readonly Operation[]; readonly notes: readonly string[] } {
  const operations: Operation[] = [];
  let failed = 0;
  let nilReads = 0;
  for (const record of parsed) {
    const { f, outcome, result } = record;
    const isRead = READS.includes(f);
    if (outcome === 'fail' && !(f === 'cas' && hasFailedCas)) failed += 1;
    else if (isRead && (outcome === 'info' || outcome === 'open')) continue;
    else if (isRead && !hasNilReads && (result ?? null) === null) nilReads += 1;
    else operations.push(operationOf(record));
  }
  const notes: string[] = [];
  if (failed > 0) notes.push(`ignored ${count(failed, 'failed operation')} that had no effect`);
  if (nilReads > 0) notes.push(`ignored ${count(nilReads, 'read')} that returned nil (result unknown)`);
  return { operations, notes };
}

function operationOf(record: ParsedOperation): Operation {
  const { id, process, f, key, outcome, invokedOrder, returnedOrder, line } = record;
  const isCompleted = outcome === 'ok' || outcome === 'fail';
  const argument = record.argument ?? record.result;
  const operation: Draft = {
    id,
    client: process,
    f,
    key,
    value: argument,
    expected: undefined,
    result: undefined,
    invokedOrder,
    returnedOrder: isCompleted ? returnedOrder : Infinity,
    line,
  };
  if (f === 'cas') {
    if (!Array.isArray(argument) || argument.length !== 2) {
      const expected = 'the expected value and the new value, such as [0 4]';
      throw malformedOperation(operation, `has the argument ${describeValue(argument)}`, expected);
    }
    [operation.expected, operation.value] = argument as [unknown, unknown];
    if (isCompleted) operation.result = outcome === 'ok';
  } else if (f === 'txn') {
    operation.value = withoutColons(argument);
    if (isCompleted) operation.result = withoutColons(record.result);
  } else if (RETURNING.includes(f)) {
    if (f !== 'contains') operation.value = undefined;
    if (isCompleted) operation.result = record.result;
  } else if (isCompleted && typeof record.result === 'boolean' && typeof record.argument !== 'boolean') {
    operation.result = record.result;
  }
  return operation;
}

/** Strips the leading colon from step names, which are keywords in EDN. */
function withoutColons(steps: unknown): unknown {
  if (!Array.isArray(steps)) return steps;
  return steps.map((step: unknown) =>
    Array.isArray(step) ? [String(step[0]).replace(/^:/, ''), ...step.slice(1)] : step,
  );
}
