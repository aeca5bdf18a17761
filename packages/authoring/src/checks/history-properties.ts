/** Ready-made checks for client-visible behavior, based on the operations that clients record. */
import { consistencyTable, isPending, type Operation, type Specification } from '@barksim/checkers';
import {
  byReturn,
  checkHistory,
  checkTransactions,
  completedInOrder,
  LIST_FLOW,
  LIST_TRANSACTIONS,
  TRANSACTION_LEVELS,
  type HistoryVerdict,
  type TransactionLevel,
} from '@barksim/checkers/internal';
import { ContractError, formatMicros, type Micros, type OperationRecord, type WorldView } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { isReadyMadeClient } from '../clients/client-program.ts';
import { holdsLock } from '../clients/clients.ts';
import { DURATION, limitToMicros, type Duration } from '../duration.ts';
import type { NodeView } from '../node-view.ts';
import type { Check } from './check.ts';
import {
  accessIn,
  accessToValues,
  historyUseOf,
  judgeHistory,
  operationsOf,
  type HistoryChecker,
} from './judge-history.ts';
import { checkOf } from './property-checks.ts';
import type { Moment, Property, RunFacts } from './property.ts';

/** Number of search steps after which a check gives up. */
const MAX_STEPS = 1_000_000;

const LINEARIZABLE = {
  name: 'linearizable',
  isPrefixClosed: true,
  expected: 'each operation takes effect at one instant between its request and its response',
  harm: 'impossible-result',
} as const;

const SEQUENTIAL = {
  name: 'sequentially consistent',
  expected: "a single order of all operations explains the results and preserves each client's order",
  harm: 'impossible-result',
} as const;

/**
 * Checks that each operation takes effect at one instant between its request and its response (Herlihy and Wing, 1990).
 * A violation is reported at the first impossible response. Pass `model` if the clients don't declare a data type.
 *
 * @example
 * import { linearizable } from 'barksim';
 *
 * const checks = [linearizable()];
 */
export function linearizable(model?: Specification): Check {
  checkModel(model, 'linearizable()');
  return checkOf(
    historyProperty(LINEARIZABLE, (run) => linearizability(model ?? modelOfClients(LINEARIZABLE.name, run))),
  );
}

function linearizability(model: Specification): HistoryChecker {
  return {
    model,
    accessOf: (operation) => accessIn(model, operation),
    check: (operations) => checkHistory(operations, model, { maxSteps: MAX_STEPS }),
  };
}

/**
 * Checks that some order of the operations explains all results and preserves each client's own order (Lamport, 1979).
 * Stale reads are allowed. Works with registers and key-value stores.
 *
 * @example
 * import { sequentiallyConsistent } from 'barksim';
 *
 * const checks = [sequentiallyConsistent()];
 */
export function sequentiallyConsistent(model?: Specification): Check {
  checkModel(model, 'sequentiallyConsistent()');
  return checkOf(
    historyProperty(SEQUENTIAL, (run) => {
      const specification = model ?? modelOfClients(SEQUENTIAL.name, run);
      const check: HistoryChecker['check'] = (operations) => checkSequentialOrder(operations, specification);
      return { ...linearizability(specification), usesSessions: true, check };
    }),
  );
}

function checkSequentialOrder(operations: readonly Operation[], model: Specification): HistoryVerdict {
  const table = consistencyTable(operations, model, { maxSteps: MAX_STEPS });
  const { holds, explanation = '', witness = [] } = table.find((row) => row.model === 'sequential')!;
  if (holds === 'yes') return { verdict: 'ok' };
  if (holds === 'unknown') return { verdict: 'unknown', reason: explanation };
  return { verdict: 'violation', explanation, witness, blocked: completedInOrder(witness).at(-1)! };
}

/**
 * Checks that no acknowledged write is lost: the last read of each object must see that write or a later one. The
 * ready-made clients never stop writing, so the same goes for their read-back after the faults.
 *
 * @example
 * import { noLostWrites } from 'barksim';
 *
 * const checks = [noLostWrites()];
 */
export function noLostWrites(model?: Specification): Check {
  checkModel(model, 'noLostWrites()');
  const name = 'no acknowledged write is lost';
  const property = historyProperty({ name, harm: 'loss' }, (run) => {
    const specification = model ?? modelOfClients(name, run);
    // Other clients decide for themselves how long to wait before their last reads.
    const readBackMicros = Object.values(run.programs).some(isReadyMadeClient) ? run.faultsEndMicros : Infinity;
    return {
      ...linearizability(specification),
      select(operations, records) {
        const quiet = records.find(({ invokedAtMicros }) => invokedAtMicros >= readBackMicros);
        const lastReads = findLastReads(operations, specification, quiet?.invokedOrder ?? Infinity);
        return operations.filter((each) => !specification.isObserver(each) || lastReads.has(each));
      },
    };
  });
  return checkOf({
    ...property,
    applies(moment, run) {
      if (!hasCompleted()(moment)) return false;
      const specification = model ?? modelOfClients(name, run);
      return operationsOf(moment.history.operations, specification).some(
        (each) => !isPending(each) && specification.isObserver(each),
      );
    },
  });
}

/** Returns each key's last read, and its last read between `quietOrder` and the first overwrite after that. */
function findLastReads(operations: readonly Operation[], model: Specification, quietOrder: number): Set<Operation> {
  const isRead = (each: Operation): boolean => model.isObserver(each) && !isPending(each);
  const overwritten = new Set<unknown>();
  const lastChances = new Map<unknown, Operation>();
  for (const each of operations.filter(({ invokedOrder }) => invokedOrder >= quietOrder)) {
    if (model.isBlind?.(each) === true) overwritten.add(each.key);
    else if (isRead(each) && !overwritten.has(each.key)) lastChances.set(each.key, each);
  }
  const reads = operations.filter(isRead).toSorted(byReturn);
  const lastReads = new Map(reads.map((read) => [read.key, read]));
  return new Set([...lastReads.values(), ...lastChances.values()]);
}

/**
 * Checks that transactions have the same effect as if each ran at one instant between its request and its response
 * (strict serializability). Use it with `transactionClients`. A transaction that timed out may commit later.
 *
 * Pass `level` if your database promises less. Only `strict-serializable` and `strong-snapshot-isolation` respect real
 * time. The others allow stale reads, and so they can't tell a lost write from a late one.
 *
 * @example
 * import { serializable } from 'barksim';
 *
 * const checks = [serializable()];
 * const checksThatAllowWriteSkew = [serializable({ level: 'strong-snapshot-isolation' })];
 */
export function serializable(options: { readonly level?: TransactionLevel } = {}): Check {
  s.checkOptions(options, s.object({ level: s.oneOf(TRANSACTION_LEVELS) }), 'serializable()');
  const { level = 'strict-serializable' } = options;
  const described = {
    name: 'serializable',
    isReadyMade: true,
    harm: 'impossible-result',
    expected:
      level === 'strict-serializable'
        ? 'each transaction takes effect at one instant between its request and its response'
        : `the transactions satisfy the level '${level}'`,
  } as const;
  const checker: HistoryChecker = {
    model: LIST_TRANSACTIONS,
    kindOf: kindOfTransaction,
    accessOf: (operation) => accessToValues(LIST_FLOW, operation),
    usesSessions: level.startsWith('strong-session'),
    check: (operations, refused) => checkTransactions(operations, refused, level),
  };
  return checkOf(historyProperty(described, () => checker));
}

/** Classifies a transaction by its steps, so that a database can't pass by aborting all reads or all writes. */
function kindOfTransaction({ f, value: steps }: { f: string; value?: unknown }): string {
  if (!Array.isArray(steps)) return f;
  const readCount = steps.filter((step) => step?.[0] === 'r').length;
  if (readCount === steps.length) return `read-only ${f}`;
  return readCount > 0 ? `read-write ${f}` : `write-only ${f}`;
}

/**
 * Checks that at most one of the `lockClients` holds the lock at a time.
 *
 * @example
 * import { mutualExclusion } from 'barksim';
 *
 * const checks = [mutualExclusion()];
 */
export function mutualExclusion(): Check {
  return checkOf({
    name: 'at most one client holds the lock',
    isReadyMade: true,
    harm: 'impossible-result',
    isChecked: 'always',
    // The check reads `lockClients` state, so it doesn't apply to operations recorded by other nodes.
    applies: ({ history, view }) =>
      history.operations.some(
        ({ operation, client }) => operation.f === 'acquire' && view.stateOf(client)?.last !== undefined,
      ),
    check(nodes: Record<string, NodeView | readonly NodeView[]>, _moment, { programs }) {
      const clients = Object.keys(programs).flatMap((group) =>
        isReadyMadeClient(programs[group]!) ? nodes[group]! : [],
      );
      const holders = clients.filter(({ isUp, state }) => isUp && holdsLock(state));
      return holders.length > 1 ? { seen: `${holders.map(({ name }) => name).join(' and ')} hold it` } : undefined;
    },
  });
}

/**
 * Checks that no two operations return the same result, which is useful for ids, tickets and counters. Pass `f` to
 * check only one kind of operation, such as `increment`.
 *
 * @example
 * import { uniqueResults } from 'barksim';
 *
 * const checks = [uniqueResults('increment')];
 */
export function uniqueResults(f?: string): Check {
  return checkOf({
    name: 'results are unique',
    isReadyMade: true,
    isPrefixClosed: true,
    harm: 'impossible-result',
    expected: `no two ${f === undefined ? 'operations' : `'${f}' operations`} get the same result`,
    isChecked: 'at the end',
    applies: hasCompleted(f),
    check(_nodes, { history, view }) {
      const firsts = new Map<string, OperationRecord>();
      for (const record of history.operations.toSorted(byReturn)) {
        if (record.outcome !== 'ok' || (f !== undefined && record.operation.f !== f)) continue;
        const result = JSON.stringify(record.result);
        const first = firsts.get(result);
        if (first === undefined) {
          firsts.set(result, record);
          continue;
        }
        const nodes = [...new Set([first.client, record.client])];
        const names = nodes.map((node) => view.nameOf(node));
        const got =
          names.length === 1 ? `${names[0]} got ${result} twice` : `${names.join(' and ')} both got ${result}`;
        return {
          seen: `${got} (op${first.id} and op${record.id})`,
          about: [first, record].map(({ id }) => ({ type: 'operation', id })),
          nodes,
          at: { eventIndex: record.returnedEventIndex, atMicros: record.returnedAtMicros },
          evidence: first.returnedEventIndex,
        };
      }
      return undefined;
    },
  });
}

/**
 * Checks that each client completes an operation after the faults end. `within` is the time limit. Default: 2 s.
 *
 * @example
 * import { progress } from 'barksim';
 *
 * const checks = [progress({ within: '3s' })];
 */
export function progress(options: { readonly within?: Duration } = {}): Check {
  s.checkOptions(options, s.object({ within: DURATION }), 'progress()');
  const { within = '2s' } = options;
  const withinMicros = limitToMicros(within, "progress()'s `within` option");
  return checkOf({
    name: 'clients make progress',
    needsClock: true,
    isReadyMade: true,
    expected: `each client completes an operation within ${formatMicros(withinMicros)} once no faults remain`,
    isChecked: ({ faultsEndMicros }) => faultsEndMicros + withinMicros,
    applies: ({ history }) => history.operations.length > 0,
    check(_nodes, { history, view }, { faultsEndMicros }) {
      const seen = findWaitingClient(view, history.operations, faultsEndMicros, withinMicros);
      return seen === undefined ? undefined : { seen };
    },
  });
}

/** Describes a running client that has been trying but hasn't completed an operation since `sinceMicros`, if any. */
export function findWaitingClient(
  view: WorldView,
  operations: readonly OperationRecord[],
  sinceMicros: Micros,
  withinMicros: Micros,
): string | undefined {
  const served = new Set(
    operations
      .filter(({ outcome, returnedAtMicros }) => outcome === 'ok' && returnedAtMicros >= sinceMicros)
      .map(({ client }) => client),
  );
  // Clients pause between operations, so only count those that had a fair chance to complete one.
  const hadChance = ({ outcome, invokedAtMicros }: OperationRecord): boolean =>
    outcome === 'open' ? invokedAtMicros <= sinceMicros + withinMicros / 2 : invokedAtMicros >= sinceMicros;
  const waiting = operations.find(
    (operation) => !served.has(operation.client) && view.isUp(operation.client) && hadChance(operation),
  );
  if (waiting === undefined) return undefined;
  const name = view.nameOf(waiting.client);
  const wasServed = operations.some(({ client, outcome }) => client === waiting.client && outcome === 'ok');
  if (!wasServed) return `${name} has never completed an operation`;
  return `${name} hasn't completed an operation since ${formatMicros(sinceMicros)}`;
}

/** Returns a test for whether any operation (of kind `f`, if given) succeeded. Until then, there's nothing to check. */
function hasCompleted(f?: string): (moment: Moment) => boolean {
  return ({ history }) =>
    history.operations.some(({ outcome, operation }) => outcome === 'ok' && (f === undefined || operation.f === f));
}

function historyProperty(
  described: Pick<Property, 'name' | 'expected' | 'harm' | 'isPrefixClosed' | 'isReadyMade'>,
  checkerFor: (run: RunFacts) => HistoryChecker,
): Property {
  return {
    ...described,
    historyUse: (run) => historyUseOf(run, () => checkerFor(run)),
    isChecked: 'at the end',
    applies: hasCompleted(),
    check: (_nodes, { view }, run) => judgeHistory(view, checkerFor(run)),
  };
}

function checkModel(model: Specification | undefined, owner: string): void {
  if (model === undefined || (typeof model === 'object' && typeof model?.apply === 'function')) return;
  throw new ContractError(`invalid argument to ${owner}: expected nothing, or a model such as keyValue()`);
}

function modelOfClients(property: string, { programs }: RunFacts): Specification {
  const models = Object.values(programs).flatMap((program) =>
    'records' in program ? [program.records as Specification | 'transactions'] : [],
  );
  const model = models.find((each) => typeof each === 'object');
  if (model !== undefined) return model;
  if (models.length > 0)
    throw new ContractError(
      `cannot check '${property}' for transactions: use serializable(), which also finds lost writes and stale reads`,
    );
  throw new ContractError(
    `cannot check '${property}': the data type is unknown; use clients such as storeClients(), ` +
      'or pass a model, as in linearizable(keyValue())',
  );
}
