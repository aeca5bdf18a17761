/**
 * The rule `database/no-deadlock`. A correct program may retry the aborted transaction, and a fault may keep it from doing
 * so. A deadlock is therefore a warning, unless it has had no retry when a snapshot is read from the quiet server.
 */
import type { DeviceHost } from '@barksim/services/internal';
import { nameSession } from '@barksim/wire';
import type { SqlBatch } from '@barksim/wire/postgres';
import { aboutSessions, sqlOf, type ClientSession, type Transaction } from './client-session.ts';

const DEADLOCK_DETECTED = '40P01';

interface Deadlock {
  /** The kind of the aborted statement, such as `UPDATE account`. */
  readonly kind: string;
  /** The kinds of all statements of its transaction. A retry may end earlier, because it reads newer data. */
  readonly kinds: ReadonlySet<string>;
  /** The transactions that it has waited for. Their statements are no retry. */
  readonly winners: readonly (Transaction | undefined)[];
  readonly finding: Omit<Parameters<DeviceHost['report']>[0], 'subject'>;
}

export class Deadlocks {
  readonly #host: DeviceHost;
  readonly #kinds = new WeakMap<Transaction, Set<string>>();
  #withoutRetry: Deadlock[] = [];

  constructor(host: DeviceHost) {
    this.#host = host;
  }

  /** Call this at the end of each batch, while the session still has its blockers. */
  noteBatch(session: ClientSession, batch: SqlBatch): void {
    const sent = this.#kinds.get(session.transaction!) ?? new Set();
    this.#kinds.set(session.transaction!, sent);
    for (const { kind } of batch.statements) sent.add(kind.name);
    if (batch.error?.code === DEADLOCK_DETECTED) return this.#add(session, batch, new Set(sent));
    this.#withoutRetry = this.#withoutRetry.filter(
      ({ kinds, winners }) =>
        winners.includes(session.transaction) || !batch.statements.some((each) => kinds.has(each.kind.name)),
    );
  }

  reportWithoutRetry(): void {
    for (const { kind, finding } of this.#withoutRetry.splice(0))
      this.#host.report({ ...finding, subject: `has a deadlock at ${kind}, without a retry` });
  }

  #add({ subject, blockers }: ClientSession, batch: SqlBatch, kinds: ReadonlySet<string>): void {
    const kind = (batch.statements[batch.results.length] ?? batch.statements.at(-1)!).kind.name;
    const others = blockers.map((each) => each.subject);
    const partners = others.length === 0 ? '' : ` with ${others.map(nameSession).join(' and ')}`;
    const finding: Deadlock['finding'] = {
      rule: 'database/no-deadlock',
      expected: 'transactions do not wait for each other in a cycle',
      seen: `${this.#host.name} aborts ${nameSession(subject)} in a deadlock${partners}: ${sqlOf(batch)}. Lock rows in the same order everywhere, or retry the transaction`,
      about: aboutSessions([subject, ...others]),
    };
    this.#withoutRetry.push({ kind, kinds, winners: blockers.map(({ transaction }) => transaction), finding });
    this.#host.report({ ...finding, subject: `has a deadlock at ${kind}`, isWarning: true });
  }
}
