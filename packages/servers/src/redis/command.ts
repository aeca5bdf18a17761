/** The arguments of commands, and the form of the tables that define them. */
import type { Client } from './client.ts';
import type { Database } from './database.ts';
import type { RedisServer } from './server.ts';
import type { Reply } from './reply.ts';

/** One execution of a command. */
export interface Call {
  /** In lower case. */
  readonly name: string;
  readonly db: Database;
  readonly client: Client;
  readonly server: RedisServer;
  /** Time of the command in milliseconds since 1970. */
  readonly now: number;
}

/**
 * The number of words that a request has, including the name of the command, or the least number as a negative number;
 * and the function that executes the command. The function returns undefined if it has replied itself, or replies later.
 */
export type Command = readonly [arity: number, run: (call: Call, ...args: string[]) => Reply | undefined];

export type CommandTable = Readonly<Record<string, Command>>;
