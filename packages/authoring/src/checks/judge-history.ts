/**
 * The steps that all history checks share: validate each reply against its request, find the first impossible response,
 * and name the operations that prove it. A checker only has to say whether a history is possible.
 */
import { IMPOSSIBLE, isPending, type Operation, type Specification } from '@barksim/checkers';
import {
  byReturn,
  completedInOrder,
  describeCall,
  describeOperation,
  findFirstViolation,
  historyBefore,
  MalformedHistory,
  validateOperations,
  type HistoryVerdict,
} from '@barksim/checkers/internal';
import {
  ContractError,
  formatMicros,
  type DataAccess,
  type EventPosition,
  type History,
  type HistoryUse,
  type OperationRecord,
  type ViolationEvents,
  type WorldView,
} from '@barksim/sim-core';
import { isReadyMadeClient } from '../clients/client-program.ts';
import type { Finding, RunFacts } from './property.ts';

type Model = Pick<Specification, 'name' | 'functions' | 'validate' | 'hasNamedArguments' | 'flow'>;
type Flow = NonNullable<Model['flow']>;
type Access = Omit<DataAccess, 'record'>;

export interface HistoryChecker {
  readonly model: Model;
  /** Returns the kind that an operation is counted as. Default: its `f`. */
  readonly kindOf?: HistoryUse['kindOf'];
  /** Returns the data that an operation touches. */
  readonly accessOf: (operation: Operation) => Access;
  /** Whether the check depends on which client each operation belongs to. */
  readonly usesSessions?: boolean;
  /** Returns the operations to check. Default: all. */
  readonly select?: (operations: readonly Operation[], records: readonly OperationRecord[]) => readonly Operation[];
  /** `refused` has the operations that certainly didn't take effect. */
  readonly check: (operations: readonly Operation[], refused: readonly Operation[]) => HistoryVerdict;
}

/** `create` is only called once there is an operation, because it throws if the clients' data type is unknown. */
export function historyUseOf({ programs }: RunFacts, create: () => HistoryChecker): HistoryUse {
  let created: HistoryChecker | undefined;
  const checker = (): HistoryChecker => (created ??= create());
  return {
    clientGroups: Object.keys(programs).filter((group) => isReadyMadeClient(programs[group]!)),
    kindOf: (operation) => checker().kindOf?.(operation) ?? operation?.f,
    listAccesses(records) {
      if (records.length === 0) return [];
      const { model, accessOf, select = (all) => all } = checker();
      // A run that is cut short may end before its history is validated.
      const valid = operationsOf(records, model).filter((operation) => findProblem(operation, model) === undefined);
      const byId = new Map<Operation['id'], OperationRecord>(records.map((record) => [record.id, record]));
      return select(valid, records).map((operation) => ({ record: byId.get(operation.id)!, ...accessOf(operation) }));
    },
  };
}

/** Treats each element of a collection as an item. */
export function accessToValues(flow: Pick<Flow, 'produces' | 'requires'>, operation: Operation): Access {
  const withKey = (values: readonly unknown[] = []): string[] => values.map((value) => `${operation.key} ${value}`);
  const read = isPending(operation) ? [] : withKey(flow.requires(operation));
  return { written: withKey(flow.produces(operation)), read, isBlind: false };
}

/**
 * Unless the model is a collection, treats each key as one item. An operation reads it if its result would be
 * impossible in the initial state.
 */
export function accessIn(model: Specification, operation: Operation): Access {
  if (model.flow?.shows !== undefined) return accessToValues(model.flow, operation);
  const items = [String(operation.key)];
  return {
    written: model.isObserver(operation) ? [] : items,
    read: isPending(operation) || isPossibleFirst(model, operation) ? [] : items,
    isBlind: model.isBlind?.(operation) === true,
  };
}

function isPossibleFirst(model: Specification, operation: Operation): boolean {
  try {
    return model.apply(model.initial, operation) !== IMPOSSIBLE;
  } catch {
    // A user's model may rely on earlier operations, for example to create an account.
    return false;
  }
}

/** Checks a run's history. Throws ContractError if a client's request doesn't fit the model. */
export function judgeHistory(view: WorldView, checker: HistoryChecker): Finding | undefined {
  const { history } = view;
  if (checker.usesSessions === true) requireSessions(view);
  // Formatting the times is slow, and only a violation needs them.
  let verdict = decide(history.operations, checker);
  if (verdict.verdict === 'violation') verdict = decide(history.operations, checker, view);
  if (verdict.verdict === 'ok') return undefined;
  if (verdict.verdict === 'unknown') return { seen: verdict.reason, isUndecided: true };
  const { explanation, witness } = verdict;
  const last = completedInOrder(witness).at(-1);
  if (last === undefined) return { seen: explanation };
  const involved = history.operations.filter(({ id }) => witness.some((one) => one.id === id));
  const nodes = [...new Set(involved.map(({ client }) => client))];
  return { seen: explanation, ...contradictionOf(history, last, witness), nodes };
}

/** Throws ContractError if a node seems to record the operations of several clients, without telling them apart. */
function requireSessions(view: WorldView): void {
  const busyUntil = new Map<number, number>();
  for (const { client, operation, outcome, invokedAtMicros, returnedAtMicros } of view.history.operations) {
    if (operation?.session !== undefined) continue;
    if (invokedAtMicros < (busyUntil.get(client) ?? 0))
      throw new ContractError(
        `cannot check each client's order, because ${view.nameOf(client)} has several operations in progress: ` +
          "say whose they are, as in history.invoke({ f: 'get', key, session: client })",
      );
    busyUntil.set(client, outcome === 'open' ? 0 : returnedAtMicros);
  }
}

/** With a `view`, finds the first violation, and uses client names and virtual times in its explanation. */
function decide(records: readonly OperationRecord[], checker: HistoryChecker, view?: WorldView): HistoryVerdict {
  const { model, select = (all) => all } = checker;
  const all = operationsOf(records, model, view);
  const failed = records.filter(({ outcome }) => outcome === 'failed');
  const refused = failed.map((record) => operationOf(record, model, view));
  const malformed = findMalformedReply(all, model);
  const selected = select(all, records);
  const operations = malformed === undefined ? selected : historyBefore(selected, malformed.blocked.returnedOrder);
  const check = (prefix: readonly Operation[]): HistoryVerdict => checker.check(prefix, refused);
  const verdict = view === undefined ? check(operations) : findFirstViolation(operations, check);
  if (verdict.verdict !== 'violation') return malformed ?? verdict;
  return findRefusedWrite(verdict.blocked, all, refused, model) ?? verdict;
}

/** Returns a violation if the result of `blocked` depends on a value that only a refused operation wrote. */
function findRefusedWrite(
  blocked: Operation,
  all: readonly Operation[],
  refused: readonly Operation[],
  { flow }: Model,
): HistoryVerdict | undefined {
  for (const value of flow?.requires(blocked) ?? []) {
    const mayWrite = (each: Operation): boolean =>
      each.key === blocked.key &&
      each.invokedOrder < blocked.returnedOrder &&
      flow!.produces(each)?.includes(value) !== false;
    const write = refused.find((each) => mayWrite(each) && flow!.produces(each) !== undefined);
    if (write === undefined || all.some(mayWrite)) continue;
    const explanation =
      `${describeOperation(blocked)} depends on a value that only op${write.id} ` +
      `(${describeCall(write)}, called by ${write.client}) wrote, but op${write.id} was refused.`;
    return { verdict: 'violation', blocked, witness: [write, blocked], explanation };
  }
  return undefined;
}

/** Returns a violation for the first reply that isn't valid for its request, if any. */
function findMalformedReply(operations: readonly Operation[], model: Model) {
  const invalid = operations.filter((operation) => findProblem(operation, model) !== undefined);
  for (const operation of invalid) {
    const problem = findProblem({ ...operation, result: undefined, returnedOrder: Infinity }, model);
    if (problem !== undefined) throw new ContractError(`cannot check the history: ${problem}`);
  }
  const [blocked] = invalid.sort(byReturn);
  if (blocked === undefined) return undefined;
  const explanation = `${blocked.client} got a malformed reply: ${findProblem(blocked, model)}`;
  return { verdict: 'violation', blocked, witness: [blocked], explanation } as const;
}

function findProblem(operation: Operation, model: Model): string | undefined {
  try {
    validateOperations([operation], model);
    return undefined;
  } catch (error) {
    if (error instanceof MalformedHistory) return error.message;
    throw error;
  }
}

/** Returns the operations that may have taken effect. */
export function operationsOf(records: readonly OperationRecord[], model: Model, view?: WorldView): Operation[] {
  return records.filter(({ outcome }) => outcome !== 'failed').map((record) => operationOf(record, model, view));
}

function operationOf(record: OperationRecord, { hasNamedArguments }: Model, view?: WorldView): Operation {
  const { id, client, invokedOrder, outcome, result } = record;
  const { f, ...fields } = record.operation;
  const { key, value, expected } = hasNamedArguments === true ? { value: fields } : fields;
  const returnedOrder = outcome === 'ok' ? record.returnedOrder : Infinity;
  const name = view?.nameOf(client) ?? client;
  const caller = fields.session === undefined ? name : `${name} (session ${fields.session})`;
  const operation = { id, client: caller, f, key, value, expected, result, invokedOrder, returnedOrder };
  if (view === undefined) return operation;
  const times = [formatMicros(record.invokedAtMicros), formatMicros(record.returnedAtMicros)] as const;
  return { ...operation, times };
}

/**
 * Returns the events to attach to a violation. `wrong` is the operation with the impossible result, and `witness` lists
 * the operations that prove it impossible. The violation is placed at the response to `wrong`. The evidence is the last
 * response to a `witness` operation before `wrong` started, such as the write that a stale read missed. The run's HTML
 * page highlights the `witness` operations.
 *
 * @example
 * import { contradictionOf, type Reporter, type WorldView } from 'barksim/protocols';
 *
 * function reportStaleRead({ history }: WorldView, report: Reporter, read: { id: number }, write: { id: number }) {
 *   report.violation('fresh reads', 'the last value', 'an old one', [], contradictionOf(history, read, [read, write]));
 * }
 */
export function contradictionOf(
  { operations }: History,
  wrong: Pick<Operation, 'id'>,
  witness: readonly Pick<Operation, 'id'>[],
): (ViolationEvents & { readonly at: EventPosition }) | undefined {
  const record = operations.find(({ id }) => id === wrong.id);
  if (record === undefined) return undefined;
  const earlier = operations
    .filter(({ id, outcome, returnedOrder }) => {
      const isInvolved = outcome === 'ok' && witness.some((one) => one.id === id);
      return isInvolved && returnedOrder < record.invokedOrder;
    })
    .toSorted(byReturn)
    .at(-1);
  return {
    at: { eventIndex: record.returnedEventIndex, atMicros: record.returnedAtMicros },
    ...(earlier === undefined ? {} : { evidence: earlier.returnedEventIndex }),
    about: witness.map(({ id }) => ({ type: 'operation', id })),
  };
}
