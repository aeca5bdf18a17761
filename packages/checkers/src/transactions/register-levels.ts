/**
 * Checks whether a register history satisfies a consistency model. This runs when `read-write-register.ts` finds no
 * forbidden anomalies, because that alone doesn't prove that the model holds.
 */
import { atomicHistory } from './atomic-history.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from './consistency-models.ts';
import { isolationLevels, type IsolationLevel, type IsolationWitness, type LevelVerdict } from './isolation-levels.ts';
import { hasSerialOrder } from './serial-order.ts';
import { versionText, type Transaction, type TransactionStep } from './transaction.ts';

/** The isolation level to check for each model. Weaker models are defined by their forbidden anomalies alone. */
const LEVEL_OF: Partial<Readonly<Record<ConsistencyModel, IsolationLevel>>> = {
  'read-atomic': 'read atomic',
  'snapshot-isolation': 'snapshot isolation',
  serializable: 'serializable',
  'strong-session-serializable': 'serializable',
  'strict-serializable': 'strict serializable',
};

export type RegisterVerdict =
  | { readonly holds: 'yes' }
  | { readonly holds: 'unknown'; readonly reason: string }
  | {
      readonly holds: 'no';
      readonly witness: IsolationWitness;
      readonly strongestPossible: ConsistencyModel | undefined;
    };

export function holdsModel(
  transactions: readonly Transaction[],
  model: ConsistencyModel,
  options: { readonly maxSteps?: number },
): RegisterVerdict {
  const known = withoutUnwrittenValues(transactions);
  const history = atomicHistory(known);
  if (LEVEL_OF[model] === undefined || (history.problems.length === 0 && hasSerialOrder(history)))
    return { holds: 'yes' };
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
  const { holds = 'yes', witness, reason = '' } = verdictOn(model) ?? {};
  if (holds === 'yes') return { holds };
  if (holds === 'unknown')
    return { holds, reason: `found no anomaly, but could not prove that the model holds: ${reason}` };
  return {
    holds,
    witness: witness!,
    strongestPossible: CONSISTENCY_MODELS.findLast((weaker) => verdictOn(weaker)?.holds !== 'no'),
  };
}

/** Drops reads of values that were never written, since there is no way to know when the keys held those values. */
function withoutUnwrittenValues(transactions: readonly Transaction[]): Transaction[] {
  const writes = transactions.flatMap(({ steps }) => steps.filter(({ f }) => f === 'w'));
  const written = new Set(writes.map(({ key, value }) => versionText(key, value)));
  const isKnown = ({ f, key, value }: TransactionStep): boolean =>
    f === 'w' || value === null || written.has(versionText(key, value));
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.filter(isKnown) }));
}
