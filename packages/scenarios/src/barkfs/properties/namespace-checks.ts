/**
 * Checks that the namespace is linearizable. Whenever all clients are idle, the operations since the previous check are
 * verified and discarded. Some ordering of them must turn the master's previous entries into its current ones. If the
 * clients are never idle at the same time, the history keeps growing.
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
  /** The files and directories in the master's namespace at the last check. */
  entries: VisibleEntries;
  /** Operations since the last check, plus earlier unanswered changes that may still take effect. */
  operations: NamespaceOperation[];
}

interface NamespaceOperation extends Operation {
  /** Whether this is an unanswered change carried over from an earlier check. */
  readonly isCarriedOver?: boolean;
}

const MAX_SEARCH_STEPS = 300_000;
/** A history position after every client operation, at which the model is compared with the master's namespace. */
const AFTER_ALL = Number.MAX_SAFE_INTEGER;

const QUERIES: readonly string[] = ['list', 'stat'];

export function addNamespaceOperation(history: NamespaceHistory, record: OperationRecord): void {
  const { id, client, outcome, invokedOrder, returnedOrder } = record;
  const value: FileOperation = record.operation;
  const { f } = value;
  const isRefused = outcome === 'failed' && isNamespaceError(record.result);
  const isNamespaceRequest = NAMESPACE_CHANGES.includes(f) || QUERIES.includes(f);
  if (isNamespaceRequest && (outcome === 'ok' || isRefused)) {
    const result = isRefused ? record.result : answerText(record.result as NamespaceResult);
    history.operations.push({ id, client, f, value, invokedOrder, returnedOrder, result });
  } else if (NAMESPACE_CHANGES.includes(f) && outcome !== 'failed') {
    history.operations.push({ id, client, f, value, invokedOrder, returnedOrder: Infinity });
  } else if (isRefused && record.result !== 'EINVAL') {
    history.operations.push({ id, client, f: 'resolve', value, invokedOrder, returnedOrder, result: record.result });
  }
}

/** Checks the operations since the last check. Call this only while no client operation is in progress. */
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
    .map((operation) => ({ ...operation, isCarriedOver: true }));
}

/**
 * Checks that the remaining operations are linearizable. This is only needed if the periodic checks stopped because a
 * master's metadata no longer matched the expected metadata.
 */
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
  const steps = witness.map((operation) => describeOperation(operation, view)).join('; ');
  report.violation(
    NAMESPACE_LINEARIZABLE,
    "some sequential order of the operations explains their results and the master's final namespace",
    `no such order exists, starting from the namespace ${before}: ${steps}`,
    [...options.masters, ...clients],
    { about: witness.flatMap(({ id, client }) => (typeof client === 'number' ? { type: 'operation', id } : [])) },
  );
}

function describeOperation({ client, f, value, result }: Operation, view: WorldView): string {
  if (typeof client !== 'number') return `the master has ${result || '(none)'}`;
  const { path, to } = value as { path: string; to?: string };
  const answer = f === 'resolve' ? `failed with ${result}` : (result ?? 'no reply');
  const paths = to === undefined ? path : `${path} to ${to}`;
  return `${view.nameOf(client)}: ${(value as FileOperation).f} ${paths}, ${answer}`;
}

function isAnswered({ returnedOrder }: Operation): boolean {
  return returnedOrder !== Infinity;
}

/**
 * Whether an unanswered change may still take effect, given the `operations` since the last check. All clients were
 * idle at that check, so they had given up on older changes. A client's next completed change tells the masters never
 * to execute those (docs/internals/barkfs.md, Retries).
 */
function mayStillTakeEffect(operation: NamespaceOperation, operations: readonly Operation[]): boolean {
  const isOvertaken = (later: Operation): boolean =>
    later.client === operation.client && isAnswered(later) && NAMESPACE_CHANGES.includes(later.f);
  return !isAnswered(operation) && !(operation.isCarriedOver === true && operations.some(isOvertaken));
}
