/**
 * Extracts lock waits from the output of SHOW ENGINE INNODB STATUS, which lists at most ten locks per transaction. The
 * result is only used to explain failures.
 *
 * We can't query the lock tables instead. MariaDB only refreshes them after 100 ms without a reader, and MySQL needs
 * the performance schema for them, which slows down every boot.
 */
import type { LockWait } from '../sessions/sql/dialect.ts';

/** A lock on an index entry, the gap before it, or both. */
interface RowLock {
  readonly session: number;
  /** Identifies the entry by tablespace, page and heap number. */
  readonly entry: string;
  readonly isWaiting: boolean;
  readonly isShared: boolean;
  readonly isInsert: boolean;
  readonly coversEntry: boolean;
  readonly coversGap: boolean;
}

export function readRowLockWaits(report: string): LockWait[] {
  const locks = report.split('\n---TRANSACTION ').slice(1).flatMap(readLocks);
  // Deduplicate, because the report lists each awaited lock twice.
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

/** Whether `held` conflicts with `wanted`. See "InnoDB Locking" in the MySQL manual. */
function blocks(held: RowLock, wanted: RowLock): boolean {
  if (held.session === wanted.session || held.entry !== wanted.entry || held.isWaiting || held.isInsert) return false;
  return wanted.isInsert ? held.coversGap : held.coversEntry && !(held.isShared && wanted.isShared);
}
