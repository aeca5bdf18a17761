/**
 * Finds anomalies in transactional histories, as Elle does. Every reported anomaly is real, but a history can violate a
 * model even if no anomaly is found.
 */
import { CONSISTENCY_MODELS, forbids, type ConsistencyModel, type TransactionLevel } from './consistency-models.ts';
import { DependencyGraph } from './dependency-graph.ts';
import { inferListVersions } from './list-append.ts';
import { inferRegisterVersions } from './read-write-register.ts';
import { searchModel } from './register-levels.ts';
import { describeRepeatedWrite, type Anomaly, type Transaction } from './transaction.ts';

export interface AnomalyOptions<Model = ConsistencyModel> {
  /** The consistency model to check against. Default: `strict-serializable`. */
  readonly model?: Model;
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

/** Collects the anomalies and dependencies that a history's reads reveal. */
export interface Inference {
  readonly report: (name: string, explanation: string, transactions: readonly Transaction[]) => void;
  readonly notes: string[];
  readonly graph: DependencyGraph;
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
export function checkListAppend(
  transactions: readonly Transaction[],
  options: AnomalyOptions<ConsistencyModel | TransactionLevel> = {},
): AnomalyReport {
  return findAnomalies(transactions, inferListVersions, options);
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
  const found = findAnomalies(transactions, inferRegisterVersions, options);
  return found.verdict === 'ok' ? searchModel(transactions, found, options) : found;
}

/** Like `checkListAppend`, but only finds enough anomalies to decide whether `level` holds. */
export function decideListAppend(transactions: readonly Transaction[], level: TransactionLevel): AnomalyReport {
  // The strictest level forbids every cycle, so its kind doesn't matter.
  return findAnomalies(transactions, inferListVersions, { model: level }, level === 'strict-serializable');
}

function findAnomalies(
  transactions: readonly Transaction[],
  infer: (transactions: readonly Transaction[], inference: Inference) => void,
  { model = 'strict-serializable' }: AnomalyOptions<ConsistencyModel | TransactionLevel>,
  isQuick = false,
): AnomalyReport {
  const anomalies: Anomaly[] = [];
  const notes: string[] = [];
  const reason = describeRepeatedWrite(transactions);
  if (reason !== undefined)
    return { verdict: 'unknown', reason, anomalies, strongestPossible: CONSISTENCY_MODELS.at(-1), notes };
  const report: Inference['report'] = (name, explanation, members) => {
    anomalies.push({ name, transactions: members, explanation: `${name}: ${explanation}.` });
  };
  const graph = new DependencyGraph(transactions);
  infer(transactions, { report, notes, graph });
  graph.addSessionOrder();
  graph.addRealTimeOrder();
  anomalies.push(...graph.findCycles(isQuick));
  const forbidden = anomalies.filter(({ name }) => forbids(model, name));
  const allowed = anomalies.filter(({ name }) => !forbids(model, name));
  return {
    verdict: forbidden.length > 0 ? 'violation' : 'ok',
    anomalies: [...forbidden, ...allowed],
    strongestPossible: CONSISTENCY_MODELS.findLast((each) => !anomalies.some(({ name }) => forbids(each, name))),
    notes,
  };
}
