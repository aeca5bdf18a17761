/** Checks a transactional history against a consistency model or an isolation level. */
import { findFirstViolation } from '../check-prefixes.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import { completedInOrder } from '../history/operation.ts';
import { findMalformedReply, toTransactions } from '../readers/to-transactions.ts';
import { checkListAppend, checkReadWriteRegister, type AnomalyReport } from '../transactions/check-anomalies.ts';
import { CONSISTENCY_MODELS, forbids, LIST_APPEND_LEVELS } from '../transactions/consistency-models.ts';
import { isolationLevels } from '../transactions/isolation-levels.ts';
import { describeTransaction, type Anomaly, type Transaction } from '../transactions/transaction.ts';
import { valuesFromBefore } from '../transactions/values-from-before.ts';
import type { CheckFileOptions, PreparedHistory } from './check-file.ts';
import type { ModelRow, Judgment } from './check-report.ts';
import type { TransactionModel } from './history-model.ts';

export function judgeTransactions(
  prepared: PreparedHistory,
  model: TransactionModel,
  options: CheckFileOptions,
): Judgment {
  // This comes first because it throws if the file itself is invalid.
  const judgment = judgeIsolation(prepared, model, options);
  const malformed = findMalformedReply(prepared.file.parsed);
  return malformed
    ? { ...judgment, verdict: 'violation', ...evidenceOf(malformed), anomalies: [malformed.name] }
    : judgment;
}

/** Checks the transactions as their replies describe them. */
function judgeIsolation(
  { file, level }: PreparedHistory,
  model: TransactionModel,
  options: CheckFileOptions,
): Judgment {
  const transactions = file.transactions ?? toTransactions(file.parsed);
  const checkModel = checkerFor(model, level ?? 'strict-serializable', options);
  if (checkModel === undefined)
    return judgeLevels(model === 'isolation' ? transactions : valuesFromBefore(transactions), level, options);
  const report = checkModel(transactions);
  const outcome = {
    ...outcomeOf(report),
    ...(report.verdict === 'violation' && evidenceOf(findFirstAnomaly(transactions, report, checkModel))),
  };
  if (options.table !== true) return outcome;
  const models =
    model === 'list-append'
      ? anomalyTable(report)
      : judgeLevels(valuesFromBefore(transactions), undefined, options).models!;
  return { ...outcome, models };
}

type CheckAnomalies = (history: readonly Transaction[]) => AnomalyReport;

/** Returns a function that looks for anomalies, or undefined if the level can only be checked by `judgeLevels`. */
function checkerFor(dataType: TransactionModel, level: string, options: CheckFileOptions): CheckAnomalies | undefined {
  if (dataType === 'list-append') {
    const model = LIST_APPEND_LEVELS.find((known) => known === level);
    if (model !== undefined) return (history) => checkListAppend(history, { ...options, model });
    const expected = `one of ${LIST_APPEND_LEVELS.join(', ')}`;
    throw new MalformedHistory(0, `list-append histories cannot be checked for ${level}`, expected);
  }
  const model = CONSISTENCY_MODELS.find((known) => known === level);
  if (dataType === 'isolation' || model === undefined) return undefined;
  return (history) => checkReadWriteRegister(history, { ...options, model });
}

/** Returns an anomaly of the shortest prefix that has one. A file without times has no prefixes. */
function findFirstAnomaly(transactions: readonly Transaction[], report: AnomalyReport, check: CheckAnomalies): Anomaly {
  const first = findFirstViolation(transactions, (prefix) => {
    const blocked = completedInOrder(prefix).at(-1) ?? prefix[0]!;
    // Later transactions stay in the history, or a read of their writes would look like garbage.
    const asOfThen = (each: Transaction) => (each.returnedOrder > blocked.returnedOrder ? withoutReply(each) : each);
    const { verdict, anomalies } = prefix === transactions ? report : check(transactions.map(asOfThen));
    return { verdict, anomalies, blocked };
  });
  return first.anomalies[0]!;
}

/** Forgets that a transaction committed, and what it read. */
function withoutReply(transaction: Transaction): Transaction {
  if (transaction.outcome !== 'committed') return transaction;
  const steps = transaction.steps.map((step) => (step.f === 'r' ? { ...step, value: undefined } : step));
  return { ...transaction, outcome: 'unknown', steps, returnedOrder: Infinity };
}

function evidenceOf({ transactions, explanation }: Anomaly): Pick<Judgment, 'witness' | 'explanation'> {
  return { witness: transactions.map((each) => ({ id: each.id, text: describeTransaction(each) })), explanation };
}

function outcomeOf({ verdict, reason = '', anomalies, strongestPossible, notes }: AnomalyReport): Judgment {
  return {
    verdict,
    explanation: reason,
    anomalies: [...new Set(anomalies.map(({ name }) => name))],
    details: { strongestPossible: strongestPossible ?? 'none' },
    notes,
  };
}

/** Lists the models that the anomalies rule out. The rest are `unknown`, since finding no anomaly isn't proof. */
function anomalyTable({ anomalies }: AnomalyReport): ModelRow[] {
  return CONSISTENCY_MODELS.map((model): ModelRow => {
    const anomaly = anomalies.find(({ name }) => forbids(model, name));
    if (anomaly === undefined) return { model, holds: 'unknown', explanation: 'no forbidden anomaly found' };
    return { model, holds: 'no', ...evidenceOf(anomaly) };
  });
}

const VERDICTS = { yes: 'ok', no: 'violation', unknown: 'unknown' } as const;

/** Checks every isolation level. The verdict comes from `level`, or from the strongest level if none is given. */
function judgeLevels(
  transactions: readonly Transaction[],
  level: PreparedHistory['level'],
  options: CheckFileOptions,
): Judgment {
  const verdicts = isolationLevels(transactions, options);
  // All of these levels already require session order, so the two names mean the same thing here.
  const name = level === 'strong-session-serializable' ? 'serializable' : level?.replace(/-/g, ' ');
  const decisive = name === undefined ? verdicts.at(-1)! : verdicts.find((verdict) => verdict.level === name);
  if (decisive === undefined) {
    const expected = `one of ${verdicts.map((verdict) => verdict.level.replace(/ /g, '-')).join(', ')}`;
    throw new MalformedHistory(0, `this history cannot be checked for ${name!}`, expected);
  }
  const models = verdicts.map(({ level: model, holds, witness, reason }): ModelRow => {
    if (witness !== undefined) return { model, holds, ...evidenceOf(witness) };
    return reason === undefined ? { model, holds } : { model, holds, explanation: reason };
  });
  const { holds, witness, reason = '' } = decisive;
  return {
    verdict: VERDICTS[holds],
    steps: verdicts.reduce((sum, { steps }) => sum + steps, 0),
    models,
    ...(witness === undefined ? { explanation: reason } : { ...evidenceOf(witness), anomalies: [witness.name] }),
  };
}
