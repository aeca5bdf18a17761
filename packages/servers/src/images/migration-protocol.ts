/** The database-specific part of building an image. */
import type net from 'node:net';
import type { LiveServer, Tap } from '../live/live-server.ts';

/** `Data` comes from the image recipe. `begin` and `end` may throw errors with user-facing messages. */
export interface MigrationProtocol<Data = unknown> {
  /** Tracks one connection. Calls `onReply` after each request, passing `explain` if the request failed. */
  readonly follow: (onReply: (explain?: ExplainFailure) => void) => Required<Pick<Tap, 'describeRunning'>> & Tap;
  /** Terminates TLS if the client uses it, and calls `serve` with the plaintext socket. */
  readonly decrypt?: ((client: net.Socket, serve: (plain: net.Socket) => void) => unknown) | undefined;
  /** Runs before the first step. */
  begin?(server: LiveServer, data: Data): void;
  /** Runs after the last step. */
  end?(server: LiveServer, data: Data): void;
  /** The signal that shuts the server down cleanly, even with open connections. */
  readonly stopSignal: 'SIGINT' | 'SIGTERM';
}

/** Returns text to append to a command's error, with a leading space. `output` is already shown to the user. */
export type ExplainFailure = (output: string) => string;
