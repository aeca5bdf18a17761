import type { SqlBatch } from '@barksim/wire';
import type { LiveServer } from '../live/live-server.ts';
import { ServerError } from '../supervised/server-error.ts';
import { Monitor } from '../sessions/sql/monitor.ts';
import { MYSQL_DIALECT } from './dialect.ts';

/** A read-write MySQL admin session for use outside the simulation. Each call blocks until the server replies. */
export class Administrator {
  readonly #server: LiveServer;
  readonly #monitor: Monitor;

  constructor(server: LiveServer) {
    this.#server = server;
    this.#monitor = new Monitor(MYSQL_DIALECT, server.link, 'mysql');
    this.run('set session transaction read write');
  }

  attempt(sql: string): SqlBatch {
    return this.#monitor.ask(sql, (isDone) => this.#server.waitUntil(isDone))!;
  }

  /** Returns the rows of the last statement. Throws ServerError if a statement fails. */
  run<Row extends readonly (string | null)[]>(sql: string): Row[] {
    const { error, results } = this.attempt(sql);
    if (error !== undefined) throw new ServerError(`MySQL rejected a statement from barksim: ${error.message}`);
    return results.at(-1)!.rows as Row[];
  }
}
