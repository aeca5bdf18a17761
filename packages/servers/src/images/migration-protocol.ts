/** The part of building an image that depends on the protocol of a database. */
import type { ServerLink } from '../supervised/server-link.ts';

/** `Data` comes from the recipe of the image. `begin` and `end` may throw an error with a message for the user. */
export interface MigrationProtocol<Data = unknown> {
  /** Follows one connection of a command. Calls `onReply` at the end of each request, with an argument if it has failed. */
  readonly follow: (onReply: (explain?: ExplainFailure) => void) => FollowedConnection;
  /** Runs before the first step. */
  begin?(server: MigratedServer, data: Data): void;
  /** Runs after the last step. */
  end?(server: MigratedServer, data: Data): void;
  /** Shuts the server down cleanly, even with open connections. */
  readonly stopSignal: 'SIGINT' | 'SIGTERM';
}

/** Returns sentences that continue the error of a command, each after a space. `output` is shown in any case. */
export type ExplainFailure = (output: string) => string;

export interface FollowedConnection {
  fromClient(bytes: string): void;
  /** Changes the bytes of the client before the server gets them. */
  adaptInput?(bytes: string): string;
  fromServer(bytes: string): void;
  /** Changes the bytes of the server before the client gets them. */
  adaptOutput?(bytes: string): string;
  /** The server has closed the connection. */
  onClose?(): void;
  /** Returns the request, login or greeting that the client waits for, if any. The server's clock runs meanwhile. */
  describeRunning(): string | undefined;
}

export interface MigratedServer {
  readonly link: ServerLink;
  /** Moves the clock of the server until the condition holds. Throws ServerError if it never does. */
  waitUntil(isDone: () => boolean): void;
}
