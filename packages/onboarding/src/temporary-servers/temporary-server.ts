/** One of a scenario's servers, running outside the simulation on wall-clock time during `barksim record`. */
import type net from 'node:net';
import type { LiveServer, PreparedServer } from '@barksim/servers/internal';
import type { Fixtures, IsDirect } from './fixtures.ts';

export interface TemporaryServer {
  /** Handles a connection from the process with this `pid`. */
  serve(client: net.Socket, pid: number): void;
  /** Exports the rows that tests wrote directly to a database. It tries them on `fresh`, started from `prepared`. */
  fixtures?(isDirect: IsDirect, fresh: LiveServer): Promise<Fixtures>;
  /** The database with only the scenario's data. */
  readonly prepared?: PreparedServer;
  /** Returns the wall-clock times of committed changes. Only servers that store data implement this. */
  listChangeMillis?(): Promise<readonly number[]>;
  /** The underlying real server. Undefined for the mail server. */
  readonly live?: Pick<LiveServer, 'check' | 'close'>;
}
