/** The part of building an image that depends on the protocol of a database. */
import type net from 'node:net';
import type { LiveServer, Tap } from '../live/live-server.ts';

/** `Data` comes from the recipe of the image. `begin` and `end` may throw an error with a message for the user. */
export interface MigrationProtocol<Data = unknown> {
  /** Follows one connection of a command. Calls `onReply` at the end of each request, with an argument if it has failed. */
  readonly follow: (onReply: (explain?: ExplainFailure) => void) => Required<Pick<Tap, 'describeRunning'>> & Tap;
  /** Calls `serve` with the plain side of a connection that may be encrypted. */
  readonly decrypt?: ((client: net.Socket, serve: (plain: net.Socket) => void) => unknown) | undefined;
  /** Runs before the first step. */
  begin?(server: LiveServer, data: Data): void;
  /** Runs after the last step. */
  end?(server: LiveServer, data: Data): void;
  /** Shuts the server down cleanly, even with open connections. */
  readonly stopSignal: 'SIGINT' | 'SIGTERM';
}

/** Returns sentences that continue the error of a command, each after a space. `output` is shown in any case. */
export type ExplainFailure = (output: string) => string;
