/**
 * Finds who waits for whom in the report of SHOW ENGINE INNODB STATUS. It lists ten locks of each transaction at most. Only
 * stories and messages use the result.
 *
 * The tables of locks are no alternative. MariaDB refreshes them only after 100 ms without a reader, and MySQL needs its
 * performance schema, which makes each boot slow.
 */
import type { LockWait } from '../sessions/sql/dialect.ts';

/** A lock on an entry of an index, on the gap before it, or on both. */
interface RowLock {
  readonly session: number;
  /** The file, the page, and the number in the page. */
  readonly entry: string;
  readonly isWaiting: boolean;
  readonly isShared: boolean;
  readonly isInsert: boolean;
  readonly coversEntry: boolean;
  readonly coversGap: boolean;
}

export function readRowLockWaits(report: string): LockWait[] {
  const locks = report.split('\n---TRANSACTION ').slice(1).flatMap(readLocks);
  // The report has the lock for which a transaction waits twice.
  const wanted = new Map(locks.filter(({ isWaiting }) => isWaiting).map((lock) => [lock.session, lock]));
  return [...wanted].flatMap(([waiter, lock]) => {
    const holders = new Set(locks.filter((other) => blocks(other, lock)).map(({ session }) => session));
    return [...holders].map((holder) => ({ waiter, holder }));
  });
}

function readLocks(transaction: string): RowLock[] {
  const session = Number(/ thread id (\d+)/.exec(transaction)?.[1]);
  return transaction
    .split('\nRECORD LOCKS ')
    .slice(1)
    .flatMap((text) => {
      const [, page, mode = ''] = /^(space id \d+ page no \d+).* lock[ _]mode (.*)/.exec(text) ?? [];
      return Array.from(text.matchAll(/^Record lock, heap no (\d+)/gm), ([, number]) => ({
        session,
        entry: `${page} ${number}`,
        isWaiting: mode.includes('waiting'),
        isShared: mode.startsWith('S'),
        isInsert: mode.includes('insert intention'),
        coversEntry: !mode.includes('gap before rec'),
        coversGap: !mode.includes('not gap'),
      }));
    });
}

/** The rules are in the manual of MySQL, "InnoDB Locking". */
function blocks(held: RowLock, wanted: RowLock): boolean {
  if (held.session === wanted.session || held.entry !== wanted.entry || held.isWaiting || held.isInsert) return false;
  return wanted.isInsert ? held.coversGap : held.coversEntry && !(held.isShared && wanted.isShared);
}
