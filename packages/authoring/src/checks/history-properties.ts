/** Ready-made checks for client-visible behavior, based on the operations that clients record. */
import { checkPrefixes, consistencyTable, isPending, type Operation, type Specification } from '@barksim/checkers';
import { byReturn, checkListAppend, type Transaction } from '@barksim/checkers/internal';
import {
  ContractError,
  formatMicros,
  type EventPosition,
  type History,
  type Micros,
  type OperationRecord,
  type ViolationEvents,
  type WorldView,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { holdsLock, type TransactionStep } from '../clients/clients.ts';
import { DURATION, limitToMicros, type Duration } from '../duration.ts';
import type { NodeView } from '../node-view.ts';
import type { Check } from './check.ts';
import { checkOf } from './property-checks.ts';
import type { Finding, Moment, Property, RunFacts } from './property.ts';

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
  return checkOf(
    historyProperty(LINEARIZABLE, model, (operations, specification) =>
      checkPrefixes(operations, specification, { maxSteps: MAX_STEPS }),
    ),
  );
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
  return checkOf(
    historyProperty(SEQUENTIAL, model, (operations, specification) => {
      const table = consistencyTable(operations, specification, { maxSteps: MAX_STEPS });
      const { holds, explanation = '', witness = [] } = table.find((row) => row.model === 'sequential')!;
      if (holds === 'yes') return { verdict: 'ok' };
      return holds === 'no'
        ? { verdict: 'violation', explanation, witness }
        : { verdict: 'unknown', reason: explanation };
    }),
  );
}

/**
 * Checks that no acknowledged write is lost: the last read of each object must see that write or a later one. Earlier
 * reads are ignored.
 *
 * @example
 * import { noLostWrites } from 'barksim';
 *
 * const checks = [noLostWrites()];
 */
export function noLostWrites(model?: Specification): Check {
  const name = 'no acknowledged write is lost';
  const property = historyProperty({ name, harm: 'loss' }, model, (operations, specification) => {
    const reads = operations.filter((each) => specification.isObserver(each) && !isPending(each));
    const lastReads = new Map(reads.toSorted(byReturn).map((read) => [read.key, read]));
    const kept = operations.filter((each) => !specification.isObserver(each) || lastReads.get(each.key) === each);
    return checkPrefixes(kept, specification, { maxSteps: MAX_STEPS });
  });
  return checkOf({
    ...property,
    applies(moment, run) {
      if (!hasCompleted()(moment)) return false;
      const specification = model ?? modelOfClients(name, run);
      return operationsOf(moment.history, specification).some(
        (each) => !isPending(each) && specification.isObserver(each),
      );
    },
  });
}

/**
 * Checks that transactions have the same effect as if they ran one after the other. Use it with `transactionClients`.
 *
 * @example
 * import { serializable } from 'barksim';
 *
 * const checks = [serializable()];
 */
export function serializable(): Check {
  return checkOf({
    name: 'serializable',
    isReadyMade: true,
    harm: 'impossible-result',
    expected: 'the transactions have the same effect as if they ran one after the other',
    isChecked: 'at the end',
    applies: hasCompleted(),
    check(_nodes, { history }) {
      const report = checkListAppend(history.operations.map(transactionOf), { model: 'serializable' });
      if (report.verdict === 'unknown') return { seen: report.reason ?? '', isUndecided: true };
      const [anomaly] = report.anomalies;
      if (report.verdict === 'ok' || anomaly === undefined) return undefined;
      return { seen: anomaly.explanation, ...lastReturned(history, anomaly.transactions) };
    },
  });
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
    check(nodes) {
      const all = Object.values(nodes as Record<string, NodeView | readonly NodeView[]>).flat();
      const holders = all.filter(({ isUp, state }) => isUp && state?.last !== undefined && holdsLock(state));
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
        return {
          seen: names.length === 1 ? `${names[0]} got ${result} twice` : `${names.join(' and ')} both got ${result}`,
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

type HistoryVerdict =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'unknown'; readonly reason: string }
  | { readonly verdict: 'violation'; readonly explanation: string; readonly witness: readonly Operation[] };

function historyProperty(
  described: Pick<Property, 'name' | 'expected' | 'harm' | 'isPrefixClosed'>,
  model: Specification | undefined,
  decide: (operations: readonly Operation[], specification: Specification) => HistoryVerdict,
): Property {
  return {
    ...described,
    isChecked: 'at the end',
    applies: hasCompleted(),
    check(_nodes, { history, view }, run): Finding | undefined {
      const specification = model ?? modelOfClients(described.name, run);
      const operations = operationsOf(history, specification);
      let verdict = decide(operations, specification);
      if (verdict.verdict === 'violation') verdict = decide(withNames(operations, history, view), specification);
      if (verdict.verdict === 'ok') return undefined;
      if (verdict.verdict === 'unknown') return { seen: verdict.reason, isUndecided: true };
      return { seen: verdict.explanation, ...lastReturned(history, verdict.witness) };
    },
  };
}

function modelOfClients(property: string, { programs }: RunFacts): Specification {
  const models = Object.values(programs).flatMap((program) =>
    'records' in program ? [program.records as Specification | 'transactions'] : [],
  );
  const model = models.find((each) => typeof each === 'object');
  if (model !== undefined) return model;
  throw new ContractError(
    `cannot check '${property}': the data type is unknown; use clients such as storeClients(), ` +
      'or pass a model, as in linearizable(keyValue())',
  );
}

function operationsOf({ operations }: History, { hasNamedArguments }: Specification): Operation[] {
  return operations
    .filter(({ outcome }) => outcome !== 'failed')
    .map(({ id, client, operation: { f, ...fields }, invokedOrder, outcome, result, returnedOrder }) => {
      const { key, value, expected } = hasNamedArguments === true ? { value: fields } : fields;
      const end = outcome === 'ok' ? returnedOrder : Infinity;
      return { id, client, f, key, value, expected, result, invokedOrder, returnedOrder: end };
    });
}

/** Adds client names and virtual times to the operations, for use in explanations. */
function withNames(operations: readonly Operation[], history: History, view: WorldView): Operation[] {
  const records = new Map(history.operations.map((record) => [record.id, record]));
  return operations.map((operation) => {
    const { client, invokedAtMicros, returnedAtMicros } = records.get(operation.id as number) as OperationRecord;
    const times = [formatMicros(invokedAtMicros), formatMicros(returnedAtMicros)] as const;
    return { ...operation, client: view.nameOf(client), times };
  });
}

/** Locates a violation at the last response among the conflicting operations, which is when it became certain. */
function lastReturned(history: History, witness: readonly Pick<Operation, 'id' | 'returnedOrder'>[]): Partial<Finding> {
  const last = witness
    .filter((operation) => !isPending(operation))
    .toSorted(byReturn)
    .at(-1);
  if (last === undefined) return {};
  const involved = history.operations.filter(({ id }) => witness.some((one) => one.id === id));
  return { ...contradictionOf(history, last, witness), nodes: [...new Set(involved.map(({ client }) => client))] };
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

const TRANSACTION_OUTCOMES = { ok: 'committed', failed: 'aborted', unknown: 'unknown', open: 'unknown' } as const;

function transactionOf({ id, client, operation, outcome, result, ...order }: OperationRecord): Transaction {
  const steps = (outcome === 'ok' ? result : operation.value) as readonly TransactionStep[];
  return {
    id,
    session: client,
    outcome: TRANSACTION_OUTCOMES[outcome],
    steps: steps.map(([f, key, value]) => ({ f, key, value: outcome === 'ok' || f === 'append' ? value : undefined })),
    invokedOrder: order.invokedOrder,
    returnedOrder: outcome === 'ok' ? order.returnedOrder : Infinity,
  };
}
