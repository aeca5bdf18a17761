/** The database-specific part of building an image, which is the migrated data directory that each run starts with. */
import type net from 'node:net';
import type { LiveServer, Tap } from '../live/live-server.ts';

/** Database-specific hooks for running migrations. Errors thrown by `begin` and `end` are shown to the user. */
export interface MigrationProtocol<Data = unknown> {
  /** Tracks one connection. Calls `onReply` after each request, passing `explain` if the request failed. */
  readonly follow: (onReply: (explain?: ExplainFailure) => void) => Required<Pick<Tap, 'describeRunning'>> & Tap;
  /** Terminates TLS if the client uses it, and calls `serve` with the plaintext socket. */
  readonly decrypt?: ((client: net.Socket, serve: (plain: net.Socket) => void) => unknown) | undefined;
  /** Runs before any migration command or SQL file. */
  begin?(server: LiveServer, data: Data): void;
  /** Runs after all migration commands and SQL files. */
  end?(server: LiveServer, data: Data): void;
  /** The signal that shuts the server down cleanly, even with open connections. */
  readonly stopSignal: 'SIGINT' | 'SIGTERM';
}

/** Describes a failed database request, with a leading space. It can omit anything already shown in `output`. */
export type ExplainFailure = (output: string) => string;
