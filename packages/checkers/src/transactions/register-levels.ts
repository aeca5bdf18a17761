/**
 * Checks whether a register history satisfies a consistency model. This runs when `read-write-register.ts` finds no
 * forbidden anomalies, because that alone doesn't prove that the model holds.
 */
import { atomicHistory } from './atomic-history.ts';
import type { AnomalyOptions, AnomalyReport } from './check-anomalies.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from './consistency-models.ts';
import { isolationLevels, type IsolationLevel, type LevelVerdict } from './isolation-levels.ts';
import { hasSerialOrder } from './serial-order.ts';
import { withoutUnwrittenValues, type Transaction } from './transaction.ts';

/** The isolation level to check for each model. Weaker models are defined by their forbidden anomalies alone. */
const LEVEL_OF: Partial<Readonly<Record<ConsistencyModel, IsolationLevel>>> = {
  'read-atomic': 'read atomic',
  'snapshot-isolation': 'snapshot isolation',
  serializable: 'serializable',
  'strong-session-serializable': 'serializable',
  'strict-serializable': 'strict serializable',
};

/** Returns `found` if the model holds, and otherwise a copy with a corrected verdict. */
export function searchModel(
  transactions: readonly Transaction[],
  found: AnomalyReport,
  { model = 'strict-serializable', ...options }: AnomalyOptions,
): AnomalyReport {
  const known = withoutUnwrittenValues(transactions);
  const history = atomicHistory(known);
  if (LEVEL_OF[model] === undefined || (history.problems.length === 0 && hasSerialOrder(history))) return found;
  // All isolation levels require session order, but only the strongest consistency models do.
  const withSessions = isolationLevels(known, options);
  const withoutSessions = isolationLevels(
    known.map((transaction, index) => ({ ...transaction, session: index })),
    options,
  );
  const verdictOn = (asked: ConsistencyModel): LevelVerdict | undefined => {
    const level = LEVEL_OF[asked];
    if (level === undefined) return undefined;
    const respectsSessions = CONSISTENCY_MODELS.indexOf(asked) > CONSISTENCY_MODELS.indexOf('serializable');
    const verdicts = respectsSessions ? withSessions : withoutSessions;
    // Strict serializability can't be checked without timestamps, so fall back to the next strongest level.
    return verdicts.find((verdict) => verdict.level === level) ?? verdicts.at(-1);
  };
  const { holds, witness, reason } = verdictOn(model)!;
  if (holds === 'yes') return found;
  if (holds === 'unknown')
    return {
      ...found,
      verdict: holds,
      reason: `found no anomaly, but could not prove that the model holds: ${reason}`,
    };
  const strongestPossible = CONSISTENCY_MODELS.findLast((weaker) => verdictOn(weaker)?.holds !== 'no');
  return { ...found, verdict: 'violation', anomalies: [witness!, ...found.anomalies], strongestPossible };
}
