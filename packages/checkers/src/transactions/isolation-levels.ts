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
import { atomicHistory, INITIAL, type AtomicHistory } from './atomic-history.ts';
import { nodesOfCycle, type OrderEdge } from './order-graph.ts';
import { causalCycle, readAtomicCycle, readCommittedCycle } from './saturated-levels.ts';
import { MAX_UNITS, searchLevel, type LevelOutcome } from './searched-levels.ts';
import type { Anomaly, Transaction } from './transaction.ts';
import {
  describeRepeatedWrite,
  describeTransaction,
  nameOf,
  versionText,
  withoutUnwrittenValues,
} from './transaction.ts';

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

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export interface LevelVerdict {
  readonly level: IsolationLevel;
  readonly holds: 'yes' | 'no' | 'unknown';
  /** A counterexample, if the level doesn't hold. */
  readonly witness?: Anomaly;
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

/** The invalid reads that read committed allows. Repeatable read forbids them too. */
const UNREPEATABLE_READS = ['internal', 'non-repeatable-read'];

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
  let witness: Anomaly | undefined;
  const verdicts = levels.map((level): LevelVerdict => {
    witness ??= findInvalidRead(history, level);
    if (witness !== undefined) return { level, holds: 'no', witness, steps: 0 };
    const { holds, cycle, steps } = judge(history, level, maxSteps);
    if (holds === 'yes') return { level, holds, steps };
    if (holds === 'unknown') return { level, holds, reason: unknownReason(steps, maxSteps), steps };
    witness = witnessOf(transactions, history, level, maxSteps, cycle);
    return { level, holds, witness, steps };
  });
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

function findInvalidRead({ problems }: AtomicHistory, level: IsolationLevel): Anomaly | undefined {
  const problem = problems.find(({ name }) => level !== 'read committed' || !UNREPEATABLE_READS.includes(name));
  const described = problem?.transactions.map(describeTransaction).join('; ');
  return problem && { ...problem, explanation: `${problem.explanation}. ${described}.` };
}

function judge(history: AtomicHistory, level: IsolationLevel, maxSteps: number): LevelOutcome {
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
): Anomaly {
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
  return new Set(nodesOfCycle(cycle).flatMap((node) => nodes[node]!.transaction?.id ?? []));
}

/** Keeps only the transactions in `ids`, and drops their reads of values written by the others. */
function onlyAmong(transactions: readonly Transaction[], ids: ReadonlySet<OperationId>): Transaction[] {
  return withoutUnwrittenValues(transactions.filter(({ id }) => ids.has(id)));
}

function explainCycle(
  kept: readonly Transaction[],
  { nodes }: AtomicHistory,
  cycle: readonly OrderEdge[] | undefined,
  level: IsolationLevel,
): Anomaly {
  const described = kept.map(describeTransaction).join('; ');
  if (cycle === undefined) {
    const explanation = `No order of these transactions explains the results of all reads. ${described}.`;
    return { name: `not ${level}`, transactions: kept, explanation };
  }
  const label = (node: number): string => (node === INITIAL ? 'the initial state' : nameOf(nodes[node]!.transaction!));
  const edges = cycle.map((edge) => `${label(edge.from)} before ${label(edge.to)} (${reasonOf(edge, label)})`);
  const name = isLostUpdate(kept) ? 'lost-update' : anomalyOf(cycle, level);
  const explanation = `${name}: the results require a cyclic order: ${edges.join('; ')}. ${described}.`;
  return { name, transactions: kept, explanation };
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
