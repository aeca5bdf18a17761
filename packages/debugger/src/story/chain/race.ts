/** Finds two requests that raced for the same data. */
import { isRead, isWrite, touchSameData } from '../facts/accesses.ts';
import { callOf, isCall, isUncaught, type Fact, type StatementFact } from '../facts/facts.ts';
import type { Causes } from './causes.ts';

/** A request that read data and then wrote, without seeing another request's write. */
interface StaleRead {
  readonly read: Fact;
  readonly write: Fact;
  readonly missed: Fact;
}

/**
 * Finds two requests or transactions that each missed the other's write, and returns their reads.
 * Returns nothing if the violation's causes (`chain`) include an uncaught error, which is explanation enough.
 */
export function findRace(chain: ReadonlySet<Fact>, causes: Causes): StaleRead[] {
  if ([...chain].some(isUncaught)) return [];
  const ownerOf = (fact: Fact): Fact | undefined => causes.requestOf(fact) ?? causes.transactionWith(fact)[0];
  const orderOf = (fact: Fact): number => (isCall(fact) ? (fact.arrival ?? fact.at) : fact.at).order;
  const owners = new Set([...chain].map(ownerOf));
  // Skip client-side SQL calls, because they identify only the table and not the rows.
  const isExact = (fact: Fact): boolean => !isCall(fact) || fact.call.isSql !== true;
  const accesses = causes.facts.filter(
    (fact) => ownerOf(fact) !== undefined && owners.has(ownerOf(fact)) && isExact(fact) && callOf(fact) !== undefined,
  );
  const isUndone = (write: Fact): boolean => causes.transactionWith(write).slice(-1).some(isRollback);
  const reads = accesses.filter(isRead);
  const writes = accesses.filter((each) => isWrite(each) && !isUndone(each));
  const findStaleRead = (owner: Fact | undefined, other: Fact | undefined): StaleRead | undefined =>
    reads
      .filter((read) => ownerOf(read) === owner)
      .flatMap((read) => {
        // A write becomes visible when its transaction ends.
        const isUnseen = (write: Fact): boolean =>
          orderOf(causes.transactionWith(write).at(-1) ?? write) > orderOf(read);
        const missed = writes.find((each) => ownerOf(each) === other && isUnseen(each) && touchSameData(read, each));
        const write = writes.find((each) => ownerOf(each) === owner && orderOf(each) > orderOf(read));
        return missed && write ? { read, write, missed } : [];
      })
      .at(-1);
  const writers = [...new Set([...chain].filter(isWrite).map(ownerOf))];
  for (const [at, one] of writers.entries())
    for (const other of writers.slice(0, at)) {
      const first = findStaleRead(one, other);
      const second = findStaleRead(other, one);
      if (first && second) return [first, second];
    }
  return [];
}

function isRollback({ step }: StatementFact): boolean {
  return step.type === 'statement' ? /^\s*rollback\W*$/i.test(step.batch.sql) : step.type !== 'lock-wait';
}
