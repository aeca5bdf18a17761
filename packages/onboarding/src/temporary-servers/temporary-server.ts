/** A server of a scenario that runs outside of the simulation, on wall-clock time, while `barksim record` needs it. */
import type net from 'node:net';
import { LiveServer, type PreparedServer } from '@barksim/servers/internal';
import type { Fixtures, IsDirect } from './fixtures.ts';

export interface TemporaryServer {
  /** Takes over a connection from the process `pid`. */
  serve(client: net.Socket, pid: number): void;
  /** Only databases have it. Returns the rows of the writes that `isDirect` accepts. */
  fixtures?(isDirect: IsDirect): Promise<Fixtures>;
  /** Only servers that store data have it. Returns the wall-clock times of the changes that clients have committed. */
  listChangeMillis?(): Promise<readonly number[]>;
  /** The real server behind it. The mail server has none. */
  readonly live?: Pick<LiveServer, 'check' | 'close'>;
}

/** Boots a server, and returns the result of `setUp`. Closes the server if that throws. */
export function startLive<Result>(prepared: PreparedServer, setUp: (server: LiveServer) => Result): Result {
  const server = new LiveServer(prepared, 'wall');
  try {
    return setUp(server);
  } catch (error) {
    server.close();
    throw error;
  }
}

/** Returns the result of `use`, for which a server runs. */
export function runLive<Result>(prepared: PreparedServer, use: (server: LiveServer) => Result): Result {
  return startLive(prepared, (server) => {
    const result = use(server);
    server.close();
    return result;
  });
}
