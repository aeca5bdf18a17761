/** Chooses the transactions of a story, their statements that explain the violation, and the columns to show. */
import type { ReportedViolation } from '@barksim/sim-core';
import { conflicts, type TableAccess } from '@barksim/wire';
import { queriedNamesOf, transactionsNamedBy, transactionsOf, type TransactionKey } from '../../model/trace-facts.ts';
import { tellTransactions } from '../transactions.ts';
import type { Fact, StatementFact } from './facts.ts';
import type { Ratings } from './rate-facts.ts';

/** A statement with a higher rating has an identifier that the story follows. */
const RELATED = 0.7;

/** The reasons to tell a statement of a long transaction. Their weights add up. */
const WEIGHTS = {
  /** It waits for a lock, or fails. */
  isHeldUp: 16,
  /** It touches a row that another told transaction touches too, and one of both writes it. */
  isContested: 8,
  /** The check names its table. */
  isChecked: 4,
  /** It writes a followed identifier. */
  isRelated: 1,
};
/** Of statements with the same reasons, writes come first. */
const WRITE_WEIGHT = 2;

export interface ChosenStatements {
  /** In order, each with its remarks. */
  readonly told: ReadonlyMap<Fact, readonly string[]>;
  /** The names that the check has, and the columns for which the told updates have values. */
  readonly columns: readonly string[];
}

/** Chooses the transactions that the violation names, or else those with the best ratings. */
export function chooseStatements(
  facts: readonly Fact[],
  ratings: Pick<Ratings, 'of'>,
  violation: Pick<ReportedViolation, 'about'>,
): ChosenStatements {
  const statements = facts.filter((fact): fact is StatementFact => fact.kind === 'statement');
  const named = transactionsNamedBy(violation);
  const ranked = statements.toReversed().sort((a, b) => ratings.of(b) - ratings.of(a));
  // A worker that polls an empty queue explains nothing.
  const busy = new Set(
    statements.flatMap(({ step }) => (step.type === 'statement' && !step.hasEffect ? [] : transactionsOf(step))),
  );
  const related = ranked
    .flatMap((fact) => (ratings.of(fact) > RELATED ? transactionsOf(fact.step) : []))
    .filter((name) => busy.has(name));
  const checked = queriedNamesOf(violation);
  // A check at the end of a run names no transaction. Those that have written its tables take their place.
  const writers = findWriters(statements, checked).filter((name) => busy.has(name));
  const relatedWriters = related.filter((name) => writers.includes(name));
  const suspects = [named, relatedWriters].find(({ length }) => length > 0) ?? writers.slice(-2);
  // Other transactions on the same rows do not explain a race that the violation names.
  const names = named.length > 1 ? named : [...suspects, ...related];
  const last = statements.flatMap(ownTransactionOf).slice(-1);
  const steps = statements.map((fact) => ({ transactions: transactionsOf(fact.step), fact }));
  const told = tellTransactions(names.length === 0 ? last : names, steps, (transactions) => {
    const weighed = transactions.flatMap((own) => {
      const others = transactions.flatMap((each) => (each === own ? [] : each.flatMap(({ fact }) => accessesOf(fact))));
      const weights = weighStatements(
        own.map(({ fact }) => fact),
        { others, checked, ratings },
      );
      return own.map((step, at) => [step, weights[at]!] as const);
    });
    return new Map(weighed);
  });
  const chosen = steps.filter((step) => told.has(step));
  const changes = chosen.flatMap(({ fact }) => accessesOf(fact)).filter(({ action }) => action === 'change');
  return {
    told: new Map(chosen.map((step) => [step.fact, told.get(step)!])),
    columns: [...checked, ...changes.flatMap(({ given }) => given)],
  };
}

function findWriters(statements: readonly StatementFact[], tables: readonly string[]): TransactionKey[] {
  const writes = statements.filter((fact) =>
    accessesOf(fact).some(({ action, table }) => action !== 'read' && tables.includes(table)),
  );
  return [...new Set(writes.flatMap(ownTransactionOf))];
}

function ownTransactionOf({ step }: StatementFact): TransactionKey[] {
  return transactionsOf(step).slice(0, 1);
}

function accessesOf({ step }: StatementFact): readonly TableAccess[] {
  return step.type === 'statement' ? step.accesses : [];
}

interface Surroundings {
  /** Of the other told transactions. */
  readonly others: readonly TableAccess[];
  readonly checked: readonly string[];
  readonly ratings: Pick<Ratings, 'of'>;
}

/** Returns the weight of each statement of a transaction. Of repeated reads in a row, only the last has one. */
function weighStatements(own: readonly StatementFact[], { others, checked, ratings }: Surroundings): number[] {
  const waits = new Set(own.flatMap(({ step }) => (step.type === 'lock-wait' ? step.batch.id : [])));
  const weights = own.map((fact) => {
    const { step } = fact;
    const reasons: Record<keyof typeof WEIGHTS, boolean> = {
      isHeldUp: step.type !== 'statement' || step.isFailed || waits.has(step.batch.id),
      isContested: accessesOf(fact).some((access) => others.some((other) => conflicts(access, other))),
      isChecked: accessesOf(fact).some(({ table }) => checked.includes(table)),
      isRelated: isWrite(fact) && ratings.of(fact) > RELATED,
    };
    const weight = Object.entries(WEIGHTS).reduce(
      (sum, [reason, each]) => sum + (reasons[reason as keyof typeof WEIGHTS] ? each : 0),
      0,
    );
    return weight > 0 && isWrite(fact) ? weight + WRITE_WEIGHT : weight;
  });
  return weights.map((weight, at) => {
    const next = own.find((_, later) => later > at && weights[later]! > 0);
    const isRepeated = weight < WEIGHTS.isHeldUp && next !== undefined && repeatsRead(own[at]!, next);
    return isRepeated ? 0 : weight;
  });
}

function isWrite(fact: StatementFact): boolean {
  return accessesOf(fact).some(({ action }) => action !== 'read');
}

/** Whether the later statement reads the same rows with the same result. It may have further conditions. */
function repeatsRead(earlier: StatementFact, later: StatementFact): boolean {
  const [first, next] = [earlier.step, later.step];
  if (first.type !== 'statement' || next.type !== 'statement' || isWrite(earlier) || isWrite(later)) return false;
  if (JSON.stringify([first.result, first.returned]) !== JSON.stringify([next.result, next.returned])) return false;
  const [before, after] = [knownValuesOf(earlier), knownValuesOf(later)];
  // Values of the result alone identify no row.
  const hasConditions = first.accesses.some(({ given }) => given.length > 0);
  return (hasConditions || first.batch.sql === next.batch.sql) && before.every((each) => after.includes(each));
}

function knownValuesOf(fact: StatementFact): string[] {
  return accessesOf(fact).flatMap(({ table, known }) => known.map((values) => JSON.stringify([table, values])));
}
