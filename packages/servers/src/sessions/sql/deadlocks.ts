/**
 * The `database/no-deadlock` rule. A deadlock is normally just a warning, because a correct program may retry the
 * aborted transaction. It is a violation if `serialRuns` sends two requests concurrently, with no faults, and either
 * gets a 5xx response.
 */
import type { DeviceHost } from '@barksim/services/internal';
import { nameSession, type SqlBatch } from '@barksim/wire';
import { aboutSessions } from '../client-session.ts';
import type { SqlClientSession } from './sql-client-session.ts';

interface Deadlock {
  /** The kind of the aborted statement, such as `UPDATE account`. */
  readonly kind: string;
  readonly finding: Omit<Parameters<DeviceHost['report']>[0], 'subject'>;
}

export class Deadlocks {
  readonly #host: DeviceHost;
  readonly #found: Deadlock[] = [];

  constructor(host: DeviceHost) {
    this.#host = host;
  }

  /** Records that the server aborted a statement to break a deadlock. Call it before the transaction is cleared. */
  noteAbort(session: SqlClientSession, batch: SqlBatch): void {
    const { subject, rivals: others } = session;
    const kind = (batch.statements[batch.results.length] ?? batch.statements.at(-1)!).kind.name;
    const partners = others.length === 0 ? '' : ` with ${others.map(nameSession).join(' and ')}`;
    const finding: Deadlock['finding'] = {
      rule: 'database/no-deadlock',
      expected: 'transactions do not wait for each other in a cycle',
      seen:
        `${this.#host.name} aborts ${nameSession(subject)} in a deadlock${partners}: ${session.asSent(batch).sql}. ` +
        'Lock rows in the same order everywhere, or retry the transaction',
      about: aboutSessions([subject, ...others]),
    };
    this.#found.push({ kind, finding });
    this.#host.report({ ...finding, subject: `has a deadlock at ${kind}`, isWarning: true });
  }

  noteFailedRace(): void {
    for (const { kind, finding } of this.#found.splice(0))
      this.#host.report({ ...finding, subject: `has a deadlock at ${kind}, and a request fails` });
  }
}
