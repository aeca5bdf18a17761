/** The temporary PostgreSQL server for `barksim record`. It starts from the scenario's data and logs client writes. */
import type net from 'node:net';
import path from 'node:path';
import {
  offerLiveTls,
  quotePostgresName as quoteName,
  ServerError,
  type LiveDatabaseSetup,
  type LiveServer,
} from '@barksim/servers/internal';
import type { SqlBatch } from '@barksim/wire';
import { encodeLogin, encodeMessage, PostgresConversation } from '@barksim/wire/postgres';
import type { Fixtures, IsDirect } from './fixtures.ts';
import { exportFixtures, LOG_WRITES, readWrites, selectChangeMillis } from './postgres-fixtures.ts';
import type { TemporaryServer } from './temporary-server.ts';

/** A copy of the scenario's database with write logging installed. */
const TEMPLATE = 'barksim_template';
/**
 * An empty database for barksim's own statements. A connection to any other database would prevent tests from dropping
 * or copying it.
 */
const ADMINISTRATION = 'barksim_administration';
export const LOG_SETTINGS = ['--log_line_prefix=', '--log_error_verbosity=terse', '--log_min_messages=log'];

export class TemporaryPostgres implements TemporaryServer {
  readonly live: LiveServer;
  readonly #database: string;
  /** Maps session ids to client process ids. */
  readonly #pids = new Map<number, number>();
  /** The `create` statements that already ran, so that a user or database isn't recreated after a test drops it. */
  readonly #created = new Set<string>();

  constructor(server: LiveServer, { database }: LiveDatabaseSetup) {
    this.live = server;
    this.#database = database;
    run(server, database, LOG_WRITES);
    run(server, database, `create database ${TEMPLATE} template ${quoteName(database)}`);
    run(server, database, `create database ${ADMINISTRATION}`);
    run(server, 'template1', LOG_WRITES);
  }

  serve(client: net.Socket, pid: number): void {
    const conversation: PostgresConversation = new PostgresConversation({
      onLogin: () => this.#provide(conversation),
      onBatch: () => this.#pids.set(conversation.pid!, pid),
    });
    void offerLiveTls(client, (plain) => this.live.serve(plain, conversation));
  }

  async fixtures(isDirect: IsDirect, fresh: LiveServer): Promise<Fixtures> {
    const writes = await readWrites(path.join(this.live.directory, 'log'), this.#pids);
    return exportFixtures(writes.filter(isDirect), (sql) => run(fresh, this.#database, sql)!);
  }

  async listChangeMillis(): Promise<number[]> {
    const writes = await readWrites(path.join(this.live.directory, 'log'), this.#pids);
    return JSON.parse(run(this.live, ADMINISTRATION, selectChangeMillis(writes))!);
  }

  /** Creates the client's user and database on first login. Tests often use their own, such as `shop_test`. */
  #provide({ user, database }: PostgresConversation): void {
    if (user === undefined || database === undefined) return;
    this.#create(`create user ${quoteName(user)} superuser`);
    this.#create(`create database ${quoteName(database)} template ${TEMPLATE}`);
  }

  /** Runs a `create` statement once. Errors are ignored: either the object exists, or the client's login will fail. */
  #create(statement: string): void {
    if (this.#created.has(statement)) return;
    this.#created.add(statement);
    attempt(this.live, ADMINISTRATION, statement);
  }
}

/** Runs SQL and returns the first value in the last result. Throws ServerError if a statement fails. */
function run(server: LiveServer, database: string, sql: string): string | undefined {
  const { error, results } = attempt(server, database, sql);
  if (error !== undefined) throw new ServerError(`the temporary PostgreSQL server failed: ${error.message}`);
  return results.at(-1)?.rows[0]?.[0] ?? undefined;
}

/** Runs SQL in a new session. Returns the query's result, or the login's result if the login failed. */
function attempt(server: LiveServer, database: string, sql: string): SqlBatch {
  const conversation = new PostgresConversation({});
  let isClosed = false;
  const connection = server.link.connect({
    onData: (bytes) => conversation.fromServer(bytes),
    onClose: () => void (isClosed = true),
  });
  const login = encodeLogin({ user: 'postgres', database, client_encoding: 'UTF8' });
  const bytes = login + encodeMessage('Q', `${sql}\0`) + encodeMessage('X', '');
  conversation.fromClient(bytes);
  const [loginBatch, queryBatch] = conversation.pending;
  server.link.send(connection, bytes);
  server.waitUntil(() => isClosed);
  server.link.close(connection);
  return loginBatch!.error === undefined ? queryBatch! : loginBatch!;
}
