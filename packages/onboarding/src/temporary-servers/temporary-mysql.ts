/** The temporary MySQL server for `barksim record`. It starts with the scenario's migrated data and logs writes. */
import type net from 'node:net';
import { MysqlConversation, PasswordRemover } from '@barksim/wire/mysql';
import {
  createMysqlUser,
  MysqlAdministrator,
  quoteMysqlName as quoteName,
  type LiveDatabaseSetup,
  type LiveServer,
} from '@barksim/servers/internal';
import type { Fixtures, IsDirect } from './fixtures.ts';
import { CREATE_LOG, exportFixtures, listTables, readWrites, watchTables } from './mysql-fixtures.ts';
import type { TemporaryServer } from './temporary-server.ts';

/**
 * The triggers that log writes must be updated between a schema change and the next write. These two patterns match
 * such statements loosely, since a false positive only costs time.
 */
const MAY_CHANGE_SCHEMA = /\b(?:create|alter|rename)\s/i;
const MAY_START_WRITING = /\b(?:insert|replace|(?<!on\s)update|load|call|execute|begin|start|lock|autocommit)\b/i;

export class TemporaryMysql implements TemporaryServer {
  readonly live: LiveServer;
  readonly #database: string;
  readonly #administrator: MysqlAdministrator;
  /** Maps session ids to client process ids. */
  readonly #pids = new Map<number, number>();
  /** The databases already created on demand. They aren't recreated if a test drops them. */
  readonly #providedDatabases = new Set<string>();
  #hasNewSchema = false;

  constructor(server: LiveServer, { database }: LiveDatabaseSetup) {
    this.live = server;
    this.#database = database;
    this.#administrator = new MysqlAdministrator(server);
    this.#administrator.run(`set foreign_key_checks = 0; ${CREATE_LOG}`);
    watchTables(this.#administrator);
  }

  serve(client: net.Socket, pid: number): void {
    const passwords = new PasswordRemover();
    const conversation: MysqlConversation = new MysqlConversation({
      onLogin: () => this.#logIn(conversation, pid),
      onStatement: ({ text }) => {
        if (!this.#hasNewSchema || !MAY_START_WRITING.test(text)) return;
        this.#hasNewSchema = false;
        watchTables(this.#administrator);
      },
      onBatch: ({ statements }) => {
        this.#hasNewSchema ||= statements.some(({ text }) => MAY_CHANGE_SCHEMA.test(text));
      },
    });
    this.live.serve(client, {
      fromClient: (bytes) => conversation.fromClient(bytes),
      adaptInput: (bytes) => passwords.filter(bytes),
      fromServer: (bytes) => conversation.fromServer(bytes),
    });
  }

  async fixtures(isDirect: IsDirect, fresh: LiveServer): Promise<Fixtures> {
    const writes = readWrites(this.#administrator, this.#pids).filter(isDirect);
    return exportFixtures(writes, new MysqlAdministrator(fresh), this.#database);
  }

  async listChangeMillis(): Promise<number[]> {
    return this.#administrator.run('select at_millis from barksim_log.committed').flat().map(Number);
  }

  /** Creates the client's user and database on first login. Tests often use their own, such as `shop_test`. */
  #logIn({ pid: session, user, database }: MysqlConversation, pid: number): void {
    // A server at its connection limit rejects the client before it can log in.
    if (user === undefined) return;
    this.#pids.set(session!, pid);
    this.#administrator.attempt(createMysqlUser(user));
    if (database === undefined || this.#providedDatabases.has(database)) return;
    this.#providedDatabases.add(database);
    const { error } = this.#administrator.attempt(`create database ${quoteName(database)}`);
    if (error === undefined) this.#copyTablesTo(database);
  }

  #copyTablesTo(copy: string): void {
    const administrator = this.#administrator;
    for (const { database, name, columns } of listTables(administrator)) {
      if (database !== this.#database) continue;
      const source = `${quoteName(database)}.${quoteName(name)}`;
      const [, definition] = administrator.run<[string, string]>(`show create table ${source}`)[0]!;
      const names = columns.map((column) => quoteName(column.name)).join(', ');
      administrator.run(`use ${quoteName(copy)}; ${definition};
        insert into ${quoteName(name)} (${names}) select ${names} from ${source}`);
    }
    watchTables(administrator);
  }
}
