/** One of a scenario's servers, running outside the simulation on wall-clock time during `barksim record`. */
import type net from 'node:net';
import { LiveServer, type PreparedServer } from '@barksim/servers/internal';
import type { Fixtures, IsDirect } from './fixtures.ts';

export interface TemporaryServer {
  /** Handles a connection from the process with this `pid`. */
  serve(client: net.Socket, pid: number): void;
  /** Exports the rows that tests wrote without going through the service. Only databases implement this. */
  fixtures?(isDirect: IsDirect): Promise<Fixtures>;
  /** Returns the wall-clock times of committed changes. Only servers that store data implement this. */
  listChangeMillis?(): Promise<readonly number[]>;
  /** The underlying real server. Undefined for the mail server. */
  readonly live?: Pick<LiveServer, 'check' | 'close'>;
}

/** Boots a server and returns the result of `setUp`. Closes the server if `setUp` throws. */
export function startLive<Result>(prepared: PreparedServer, setUp: (server: LiveServer) => Result): Result {
  const server = new LiveServer(prepared, 'wall');
  try {
    return setUp(server);
  } catch (error) {
    server.close();
    throw error;
  }
}

/** Boots a server, calls `use` with it, and closes it again. */
export function runLive<Result>(prepared: PreparedServer, use: (server: LiveServer) => Result): Result {
  return startLive(prepared, (server) => {
    const result = use(server);
    server.close();
    return result;
  });
}
