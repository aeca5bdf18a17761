/**
 * Finds anomalies in transactional histories, as Elle does. Every reported anomaly is real, but a history can violate a
 * model even if no anomaly is found.
 */
import { CONSISTENCY_MODELS, forbids, weakestForbidding, type ConsistencyModel } from './consistency-models.ts';
import {
  addRealTime,
  DependencyGraph,
  PROCESS,
  READ_WRITE,
  REAL_TIME,
  WRITE_READ,
  WRITE_WRITE,
  type Dependency,
} from './dependency-graph.ts';
import { inferListVersions } from './list-append.ts';
import { inferRegisterVersions } from './read-write-register.ts';
import { holdsModel } from './register-levels.ts';
import { describeRepeatedWrite, describeTransaction, nameOf, type Transaction } from './transaction.ts';

export interface Anomaly {
  /** Elle's name for the anomaly. */
  readonly name: string;
  readonly transactions: readonly Transaction[];
  readonly explanation: string;
}

export interface AnomalyOptions {
  /** The consistency model to check against. Default: `strict-serializable`. */
  readonly model?: ConsistencyModel;
  /** Whether to assume that a transaction's write comes after the version it read. Applies only to registers. */
  readonly writesFollowReads?: boolean;
  /** Maximum number of steps to spend searching for a transaction order. Default: 1,000,000. */
  readonly maxSteps?: number;
}

export interface AnomalyReport {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** If the verdict is `unknown`, why the check was inconclusive. */
  readonly reason?: string;
  /** All anomalies found, starting with those that the model forbids. */
  readonly anomalies: readonly Anomaly[];
  /** The strongest model that no anomaly rules out. */
  readonly strongestPossible: ConsistencyModel | undefined;
  readonly notes: readonly string[];
}

/** The anomalies and dependencies inferred from a history's reads. */
export interface Inference {
  readonly anomalies: readonly Anomaly[];
  readonly notes: readonly string[];
  /** Dependencies between transactions, which are identified by index. */
  readonly dependencies: readonly Dependency[];
}

/**
 * Checks transactions that read lists and append to them. Every list starts out empty.
 *
 * @example
 * import { checkListAppend } from 'barksim/protocols';
 *
 * const check = (transactions: Parameters<typeof checkListAppend>[0]) =>
 *   checkListAppend(transactions, { model: 'snapshot-isolation' }).verdict;
 */
export function checkListAppend(transactions: readonly Transaction[], options: AnomalyOptions = {}): AnomalyReport {
  return findUndecidable(transactions) ?? report(transactions, inferListVersions(transactions), options);
}

/**
 * Checks transactions that read and write registers. Reading a value that was never written produces a note rather than
 * an anomaly, because the value might predate the history.
 *
 * @example
 * import { checkReadWriteRegister } from 'barksim/protocols';
 *
 * const check = (transactions: Parameters<typeof checkReadWriteRegister>[0]) =>
 *   checkReadWriteRegister(transactions).anomalies;
 */
export function checkReadWriteRegister(
  transactions: readonly Transaction[],
  options: AnomalyOptions = {},
): AnomalyReport {
  const undecided = findUndecidable(transactions);
  if (undecided !== undefined) return undecided;
  const found = report(transactions, inferRegisterVersions(transactions, options.writesFollowReads === true), options);
  if (found.verdict !== 'ok') return found;
  const verdict = holdsModel(transactions, options.model ?? 'strict-serializable', options);
  if (verdict.holds === 'yes') return found;
  if (verdict.holds === 'unknown') return { ...found, verdict: 'unknown', reason: verdict.reason };
  const { witness, strongestPossible } = verdict;
  const { anomaly: name, transactions: members, explanation } = witness;
  const anomalies = [{ name, transactions: members, explanation }, ...found.anomalies];
  return { ...found, verdict: 'violation', anomalies, strongestPossible };
}

function findUndecidable(transactions: readonly Transaction[]): AnomalyReport | undefined {
  const reason = describeRepeatedWrite(transactions);
  if (reason === undefined) return undefined;
  return { verdict: 'unknown', reason, anomalies: [], strongestPossible: CONSISTENCY_MODELS.at(-1), notes: [] };
}

function report(
  transactions: readonly Transaction[],
  { anomalies: inReads, notes, dependencies }: Inference,
  { model = 'strict-serializable' }: AnomalyOptions,
): AnomalyReport {
  const anomalies = [...inReads, ...cycleAnomalies(transactions, dependencies)];
  const forbidden = anomalies.filter(({ name }) => forbids(model, name));
  const allowed = anomalies.filter(({ name }) => !forbids(model, name));
  const weakest = Math.min(
    CONSISTENCY_MODELS.length,
    ...anomalies.map(({ name }) => CONSISTENCY_MODELS.indexOf(weakestForbidding(name))),
  );
  return {
    verdict: forbidden.length > 0 ? 'violation' : 'ok',
    anomalies: [...forbidden, ...allowed],
    strongestPossible: CONSISTENCY_MODELS[weakest - 1],
    notes,
  };
}

function cycleAnomalies(transactions: readonly Transaction[], dependencies: readonly Dependency[]): Anomaly[] {
  const graph = new DependencyGraph(transactions.length);
  for (const dependency of dependencies) graph.add(dependency);
  const last = new Map<number | string, number>();
  for (const [node, { session, outcome }] of transactions.entries()) {
    if (outcome === 'aborted') continue;
    const previous = last.get(session);
    if (previous !== undefined) graph.add({ from: previous, to: node, kind: PROCESS, about: '' });
    last.set(session, node);
  }
  const spans = transactions.map(({ outcome, invokedOrder, returnedOrder }) => ({
    invokedOrder,
    returnedOrder: outcome === 'committed' ? returnedOrder : Infinity,
  }));
  addRealTime(graph, spans);
  return graph.namedCycles().map(({ anomaly, edges }) => {
    const members = edges.map(({ from }) => transactions[from]!);
    const reasons = edges.map(({ from, to, kind, about }) => {
      const place = about === '' ? '' : ` (${about})`;
      return `${nameOf(transactions[to]!)} ${VERBS[kind]} ${nameOf(transactions[from]!)}${place}`;
    });
    const described = members.map(describeTransaction).join('; ');
    const explanation = `${anomaly}: the transactions form a cycle. ${reasons.join('; ')}. ${described}.`;
    return { name: anomaly, transactions: members, explanation };
  });
}

const VERBS: Readonly<Record<number, string>> = {
  [WRITE_WRITE]: 'overwrote',
  [WRITE_READ]: 'read from',
  [READ_WRITE]: 'overwrote what was read by',
  [PROCESS]: 'ran in the same session after',
  [REAL_TIME]: 'started after the end of',
};
