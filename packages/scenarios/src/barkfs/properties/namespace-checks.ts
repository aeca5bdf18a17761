/**
 * Checks that the namespace is linearizable. Whenever no client operation is in progress, it checks the operations
 * since the last such moment, and then drops them. They must lead from the master's entries at that moment to its
 * current ones. If clients are never idle at the same time, the history grows.
 */
import { NAMESPACE_CHANGES, type FileOperation, type NamespaceResult } from '@barksim/barkfs-nodes/barkfs';
import {
  checkLinearizability,
  IMPOSSIBLE,
  type Operation,
  type OperationRecord,
  type WorldView,
} from '@barksim/authoring/protocols';
import { NAMESPACE_LINEARIZABLE } from './property-names.ts';
import type { VisibleEntries } from './models/namespace-model.ts';
import {
  answerText,
  describeEntries,
  isNamespaceError,
  namespaceModel,
  visibleEntries,
} from './models/namespace-model.ts';
import type { ObserverContext } from './observer-context.ts';

export interface NamespaceHistory {
  /** The entries of the master at the last check. */
  entries: VisibleEntries;
  /** Operations since the last check, and earlier changes without a reply, which may still take effect. */
  operations: NamespaceOperation[];
}

interface NamespaceOperation extends Operation {
  /** For a change without a reply: whether it was part of an earlier check. */
  readonly isOfEarlierCheck?: boolean;
}

const MAX_SEARCH_STEPS = 300_000;
/** The observer compares the entries after all completed operations. */
const AFTER_ALL = Number.MAX_SAFE_INTEGER;

const QUERIES: readonly string[] = ['list', 'stat'];

export function addNamespaceOperation(history: NamespaceHistory, record: OperationRecord): void {
  const { id, client, outcome, invokedOrder, returnedOrder } = record;
  const value: FileOperation = record.operation;
  const { f } = value;
  const isRefused = outcome === 'failed' && isNamespaceError(record.result);
  const isOfNamespace = NAMESPACE_CHANGES.includes(f) || QUERIES.includes(f);
  if (isOfNamespace && (outcome === 'ok' || isRefused)) {
    const result = isRefused ? record.result : answerText(record.result as NamespaceResult);
    history.operations.push({ id, client, f, value, invokedOrder, returnedOrder, result });
  } else if (NAMESPACE_CHANGES.includes(f) && outcome !== 'failed') {
    history.operations.push({ id, client, f, value, invokedOrder, returnedOrder: Infinity });
  } else if (isRefused && record.result !== 'EINVAL') {
    history.operations.push({ id, client, f: 'resolve', value, invokedOrder, returnedOrder, result: record.result });
  }
}

/** Only valid while no client operation is in progress. */
export function checkNamespace(context: ObserverContext): void {
  const { state } = context;
  const { namespace, metadata } = state;
  if (!state.knowsMetadata || !namespace.operations.some(isAnswered)) return;
  const entries = visibleEntries(metadata);
  // Fast path: usually, the operations took effect in the order in which their replies arrived.
  const { operations } = namespace;
  const compare: Operation = {
    id: 0,
    client: 'observer',
    f: 'compare',
    value: entries,
    result: describeEntries(entries),
    invokedOrder: AFTER_ALL - 1,
    returnedOrder: AFTER_ALL,
  };
  if (!isLegalOrder(namespace.entries, [...operations.filter(isAnswered), compare]))
    searchOrder(context, [...operations, compare]);
  namespace.entries = entries;
  namespace.operations = operations
    .filter((operation) => mayStillTakeEffect(operation, operations))
    .map((operation) => ({ ...operation, isOfEarlierCheck: true }));
}

/** Checks the results since the last check on their own, if the entries of the master are not known. */
export function checkFinalNamespace(context: ObserverContext): void {
  const { state, view } = context;
  if (state.knowsMetadata) return;
  const history = { ...state.namespace, operations: state.namespace.operations.slice() };
  for (const record of view.history.operations) if (record.outcome === 'open') addNamespaceOperation(history, record);
  searchOrder(context, history.operations);
}

function isLegalOrder(before: VisibleEntries, operations: readonly Operation[]): boolean {
  let entries = before;
  return operations.every((operation) => {
    const after = namespaceModel.apply(entries, operation);
    if (after === IMPOSSIBLE) return false;
    entries = after;
    return true;
  });
}

function searchOrder({ view, options, state, report }: ObserverContext, operations: readonly Operation[]): void {
  const specification = { ...namespaceModel, initial: state.namespace.entries };
  const verdict = checkLinearizability(operations, specification, { maxSteps: MAX_SEARCH_STEPS });
  if (verdict.verdict === 'unknown') report.inconclusive(NAMESPACE_LINEARIZABLE, verdict.reason);
  if (verdict.verdict !== 'violation') return;
  const { witness, statesBefore } = verdict;
  const clients = new Set(witness.flatMap(({ client }) => (typeof client === 'number' ? [client] : [])));
  const before = statesBefore.map((entries) => describeEntries(entries as VisibleEntries) || '(none)').join(' or ');
  report.violation(
    NAMESPACE_LINEARIZABLE,
    'a sequential order of the operations explains all results, and the entries of the master afterwards',
    `no order does, starting from the entries ${before}: ${witness.map((operation) => describeOperation(operation, view)).join('; ')}`,
    [...options.masters, ...clients],
    { about: witness.flatMap(({ id, client }) => (typeof client === 'number' ? { type: 'operation', id } : [])) },
  );
}

function describeOperation({ client, f, value, result }: Operation, view: WorldView): string {
  if (typeof client !== 'number') return `the master has ${result || '(none)'}`;
  const { path, to } = value as { path: string; to?: string };
  const answer = f === 'resolve' ? `failed with ${result}` : (result ?? 'no reply');
  return `${view.nameOf(client)}: ${(value as FileOperation).f} ${path}${to === undefined ? '' : ` to ${to}`}, ${answer}`;
}

function isAnswered({ returnedOrder }: Operation): boolean {
  return returnedOrder !== Infinity;
}

/**
 * Whether a change without a reply may still take effect. `operations` are those since the last check. No operation was in
 * progress then, so an earlier change is ruled out once the same client has made another one (docs/internals/barkfs.md,
 * Retries).
 */
function mayStillTakeEffect(operation: NamespaceOperation, operations: readonly Operation[]): boolean {
  const isOvertaken = (later: Operation): boolean =>
    later.client === operation.client && isAnswered(later) && NAMESPACE_CHANGES.includes(later.f);
  return !isAnswered(operation) && !(operation.isOfEarlierCheck === true && operations.some(isOvertaken));
}
