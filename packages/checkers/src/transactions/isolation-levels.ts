/**
 * Determines which isolation levels a transactional history satisfies. Finds a small counterexample (a witness) for
 * each level that doesn't hold.
 *
 * - Read committed is Adya's PL-2. A transaction must also read the versions of one key in order.
 * - Repeatable read also requires that a transaction sees its own writes, and the same value if it reads a key again.
 * - The other levels are defined by Biswas and Enea (OOPSLA 2019).
 *
 * Every level respects the order of transactions in a session.
 */
import { canonicalText } from '../history/canonical-text.ts';
import type { OperationId } from '../history/operation.ts';
import { atomicHistory, INITIAL, type AtomicHistory, type ReadAnomaly } from './atomic-history.ts';
import type { OrderEdge } from './order-graph.ts';
import { causalCycle, readAtomicCycle, readCommittedCycle } from './saturated-levels.ts';
import { MAX_UNITS, searchLevel, type LevelOutcome } from './searched-levels.ts';
import { describeRepeatedWrite, describeTransaction, nameOf, versionText, type Transaction } from './transaction.ts';

/** The isolation levels, weakest first. */
export const ISOLATION_LEVELS = [
  'read committed',
  'repeatable read',
  'read atomic',
  'causal',
  'prefix',
  'snapshot isolation',
  'serializable',
  'strict serializable',
] as const;

/** An isolation level, such as `serializable`. */
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export interface IsolationWitness {
  /** The name that Adya and Elle use: G0, G1a, G1b, G1c, G-single, G2-item, lost-update, … */
  readonly anomaly: string;
  /** A few transactions that are enough to violate the level. */
  readonly transactions: readonly Transaction[];
  readonly explanation: string;
}

export interface LevelVerdict {
  readonly level: IsolationLevel;
  readonly holds: 'yes' | 'no' | 'unknown';
  /** A counterexample, if the level doesn't hold. */
  readonly witness?: IsolationWitness;
  /** If `holds` is `unknown`, why the check was inconclusive. */
  readonly reason?: string;
  readonly steps: number;
}

export interface IsolationOptions {
  /** Maximum number of search steps per level. Default: 1,000,000. */
  readonly maxSteps?: number;
}

/** The largest counterexample that is worth shrinking one transaction at a time. */
const MAX_REDUCED_TRANSACTIONS = 200;

/** The weakest level that forbids an anomaly. */
const WEAKEST_FORBIDDING: Readonly<Record<ReadAnomaly, IsolationLevel>> = {
  G1a: 'read committed',
  G1b: 'read committed',
  'garbage-read': 'read committed',
  'future-read': 'read committed',
  internal: 'repeatable read',
  'non-repeatable-read': 'repeatable read',
};

/** Returns a verdict for each level, weakest first. Skips strict serializability if there are no timestamps. */
export function isolationLevels(
  transactions: readonly Transaction[],
  { maxSteps = 1_000_000 }: IsolationOptions = {},
): LevelVerdict[] {
  const history = atomicHistory(transactions);
  const hasRealTime = transactions.some(({ returnedOrder }) => returnedOrder !== Infinity);
  const levels = ISOLATION_LEVELS.filter((level) => hasRealTime || level !== 'strict serializable');
  const reason = describeRepeatedWrite(transactions);
  if (reason !== undefined) return levels.map((level) => ({ level, holds: 'unknown', reason, steps: 0 }));
  const verdicts: LevelVerdict[] = [];
  let broken: IsolationWitness | undefined;
  for (const level of levels) {
    if (broken !== undefined) {
      verdicts.push({ level, holds: 'no', witness: broken, steps: 0 });
      continue;
    }
    const outcome = judge(history, level, maxSteps);
    if (outcome.holds === 'no')
      broken = outcome.problem ?? witnessOf(transactions, history, level, maxSteps, outcome.cycle);
    verdicts.push({
      level,
      holds: outcome.holds,
      ...(outcome.holds === 'no' ? { witness: broken! } : {}),
      ...(outcome.holds === 'unknown' ? { reason: unknownReason(outcome.steps, maxSteps) } : {}),
      steps: outcome.steps,
    });
  }
  return withImplied(verdicts);
}

function unknownReason(steps: number, maxSteps: number): string {
  if (steps === 0) return `the history has over ${MAX_UNITS} transactions (some isolation levels count them twice)`;
  return `the search for a transaction order took more than ${maxSteps} steps`;
}

/** Changes an isolation level's verdict from `unknown` to `yes` if a stronger level is known to hold. */
function withImplied(verdicts: readonly LevelVerdict[]): LevelVerdict[] {
  return verdicts.map((verdict, place) => {
    const isImplied = verdict.holds === 'unknown' && verdicts.slice(place).some(({ holds }) => holds === 'yes');
    return isImplied ? { level: verdict.level, holds: 'yes', steps: verdict.steps } : verdict;
  });
}

type Judgement = LevelOutcome & { readonly problem?: IsolationWitness };

function judge(history: AtomicHistory, level: IsolationLevel, maxSteps: number): Judgement {
  const problem = history.problems.find(({ anomaly }) => WEAKEST_FORBIDDING[anomaly] === level);
  if (problem !== undefined) {
    const explanation = `${problem.explanation}. ${problem.transactions.map(describeTransaction).join('; ')}.`;
    return { holds: 'no', problem: { ...problem, explanation }, steps: 0 };
  }
  switch (level) {
    case 'read committed':
      return ofCycle(readCommittedCycle(history));
    case 'repeatable read':
      return { holds: 'yes', steps: 0 };
    case 'read atomic':
      return ofCycle(readAtomicCycle(history));
    case 'causal':
      return ofCycle(causalCycle(history));
    default:
      return searchLevel(history, level, maxSteps);
  }
}

function ofCycle(cycle: readonly OrderEdge[] | undefined): LevelOutcome {
  return { holds: cycle === undefined ? 'yes' : 'no', cycle, steps: 0 };
}

/**
 * Removes transactions and steps for as long as the violation remains, starting with the transactions outside the
 * cycle. Removing a transaction also removes all reads of its writes.
 */
function witnessOf(
  transactions: readonly Transaction[],
  history: AtomicHistory,
  level: IsolationLevel,
  maxSteps: number,
  cycle: readonly OrderEdge[] | undefined,
): IsolationWitness {
  let kept: readonly Transaction[] = transactions.filter(({ outcome }) => outcome !== 'aborted');
  let best = { history, cycle };
  const attempt = (fewer: readonly Transaction[]): boolean => {
    const reduced = atomicHistory(fewer);
    if (reduced.problems.length > 0) return false;
    const outcome = judge(reduced, level, maxSteps);
    if (outcome.holds !== 'no') return false;
    kept = fewer;
    best = { history: reduced, cycle: outcome.cycle };
    return true;
  };
  if (cycle !== undefined) attempt(onlyAmong(transactions, transactionsOf(history, cycle)));
  if (kept.length <= MAX_REDUCED_TRANSACTIONS) {
    for (const { id } of kept.toReversed())
      attempt(onlyAmong(kept, new Set(kept.map((other) => other.id).filter((other) => other !== id))));
    for (const [place, { steps }] of kept.entries()) {
      for (const step of steps) {
        const transaction = kept[place]!;
        attempt(kept.with(place, { ...transaction, steps: transaction.steps.filter((other) => other !== step) }));
      }
    }
  }
  return explainCycle(kept, best.history, best.cycle, level);
}

function transactionsOf({ nodes }: AtomicHistory, cycle: readonly OrderEdge[]): Set<OperationId> {
  const ids = new Set<OperationId>();
  for (const { from, to, reader } of cycle) {
    for (const node of [from, to, reader ?? INITIAL]) if (node !== INITIAL) ids.add(nodes[node]!.transaction!.id);
  }
  return ids;
}

/** Keeps only the transactions in `ids`, and drops their reads of values written by the others. */
function onlyAmong(transactions: readonly Transaction[], ids: ReadonlySet<OperationId>): Transaction[] {
  const writtenElsewhere = new Set<string>();
  for (const { id, steps } of transactions) {
    if (ids.has(id)) continue;
    for (const { f, key, value } of steps) if (f === 'w') writtenElsewhere.add(versionText(key, value));
  }
  return transactions
    .filter(({ id }) => ids.has(id))
    .map((transaction) => ({
      ...transaction,
      steps: transaction.steps.filter(
        ({ f, key, value }) => f !== 'r' || !writtenElsewhere.has(versionText(key, value)),
      ),
    }));
}

function explainCycle(
  kept: readonly Transaction[],
  { nodes }: AtomicHistory,
  cycle: readonly OrderEdge[] | undefined,
  level: IsolationLevel,
): IsolationWitness {
  const described = kept.map(describeTransaction).join('; ');
  if (cycle === undefined) {
    const explanation = `No order of these transactions explains the results of all reads. ${described}.`;
    return { anomaly: `not ${level}`, transactions: kept, explanation };
  }
  const label = (node: number): string => (node === INITIAL ? 'the initial state' : nameOf(nodes[node]!.transaction!));
  const edges = cycle.map((edge) => `${label(edge.from)} before ${label(edge.to)} (${reasonOf(edge, label)})`);
  const anomaly = isLostUpdate(kept) ? 'lost-update' : anomalyOf(cycle, level);
  const explanation = `${anomaly}: the results require a cyclic order: ${edges.join('; ')}. ${described}.`;
  return { anomaly, transactions: kept, explanation };
}

function reasonOf({ kind, key, reader, from, to }: OrderEdge, label: (node: number) => string): string {
  switch (kind) {
    case 'session':
      return from === INITIAL ? 'it is the initial state' : 'same session';
    case 'real-time':
      return 'it ended before the other started';
    case 'reads':
      return `${label(to)} read its write to ${key}`;
    case 'overwritten':
      return `${label(reader!)} saw both and read ${key} from ${label(to)}`;
    case 'not-yet':
      return `${label(from)} did not see ${label(to)}'s write to ${key}`;
    case 'conflict':
      return `both write ${key}, so they must not overlap`;
  }
}

/** Returns Adya's name for the cycle. An `overwritten` edge stands for a stale read, which is an anti-dependency. */
function anomalyOf(cycle: readonly OrderEdge[], level: IsolationLevel): string {
  const seesReads = cycle.some(({ kind }) => kind === 'reads' || kind === 'overwritten');
  switch (level) {
    case 'read committed':
    case 'repeatable read':
      return seesReads ? 'G1c' : 'G0';
    case 'read atomic':
    case 'causal':
      return cycle.some(({ kind }) => kind === 'overwritten') ? 'G-single' : 'G1c';
    case 'prefix':
    case 'snapshot isolation':
      return 'G-nonadjacent';
    case 'serializable':
      return 'G2-item';
    case 'strict serializable':
      return cycle.some(({ kind }) => kind === 'real-time') ? 'G2-item-realtime' : 'G2-item';
  }
}

/** Whether two transactions read the same version of a key and then write it. */
function isLostUpdate(transactions: readonly Transaction[]): boolean {
  const updated = transactions.flatMap(({ steps }) =>
    steps
      .filter(({ f, key }, place) => {
        const isSameKey = (other: unknown): boolean => canonicalText(other) === canonicalText(key);
        return f === 'r' && steps.slice(place + 1).some((later) => later.f === 'w' && isSameKey(later.key));
      })
      .map(({ key, value }) => versionText(key, value)),
  );
  return new Set(updated).size < updated.length;
}
