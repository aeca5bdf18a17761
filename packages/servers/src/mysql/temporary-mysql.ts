/** The MySQL of `barksim record`. It starts from the image of the scenario, and logs the rows that clients write. */
import type net from 'node:net';
import { MysqlConversation, PasswordRemover } from '@barksim/wire/mysql';
import type { PreparedServer } from '../supervised/launch.ts';
import { withoutRecorded, type Fixtures, type IsDirect } from '../temporary/fixtures.ts';
import { LiveServer } from '../temporary/live-server.ts';
import type { TemporaryServer } from '../temporary/temporary-server.ts';
import { Administrator } from './administrator.ts';
import { quoteName } from './dialect.ts';
import { CREATE_LOG, exportFixtures, listTables, readWrites, watchTables } from './fixtures.ts';
import { DEFAULT_DATABASE, type MysqlOptions } from './options.ts';
import { createUser, describeMysql } from './setup.ts';

/** A wrong match of these only costs time. */
const MAY_CHANGE_SCHEMA = /\b(?:create|alter|rename)\s/i;
const MAY_START_WRITING = /\b(?:insert|replace|(?<!on\s)update|load|call|execute|begin|start|lock|autocommit)\b/i;

export class TemporaryMysql implements TemporaryServer {
  readonly #prepared: PreparedServer;
  readonly #server: LiveServer;
  readonly #database: string;
  readonly #administrator: Administrator;
  /** The process of each client, by the number of its session. */
  readonly #pids = new Map<number, number>();
  /** A database that a test drops stays dropped. */
  readonly #providedDatabases = new Set<string>();
  #hasNewSchema = false;

  private constructor(prepared: PreparedServer, server: LiveServer, database: string) {
    this.#prepared = prepared;
    this.#server = server;
    this.#database = database;
    this.#administrator = new Administrator(server);
    this.#administrator.run(`set foreign_key_checks = 0; ${CREATE_LOG}`);
    watchTables(this.#administrator);
  }

  /** `base` is the directory that the paths of the options are relative to. The image leaves out `rowsFiles`. */
  static start(options: MysqlOptions, base: string, rowsFiles: readonly string[]): TemporaryMysql {
    const prepared = describeMysql({ ...options, sql: withoutRecorded(options.sql, base, rowsFiles) }, base).prepare();
    // With the binary log, MySQL refuses a transaction that also writes to MyISAM.
    const launch = { ...prepared.launch, args: [...prepared.launch.args, '--skip-log-bin'] };
    const { database = DEFAULT_DATABASE } = options;
    return LiveServer.start({ ...prepared, launch }, (server) => new TemporaryMysql(prepared, server, database));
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
    this.#server.serve(client, {
      fromClient(bytes) {
        conversation.fromClient(bytes);
        return passwords.filter(bytes);
      },
      fromServer: (bytes) => conversation.fromServer(bytes),
    });
  }

  async fixtures(isDirect: IsDirect): Promise<Fixtures> {
    this.#server.check();
    const writes = readWrites(this.#administrator, this.#pids).filter(isDirect);
    return LiveServer.run(this.#prepared, (server) =>
      exportFixtures(writes, new Administrator(server), this.#database),
    );
  }

  async stop(): Promise<void> {
    this.#server.close();
  }

  /** Tests often have a user and a database of their own, such as `shop_test`. */
  #logIn({ pid: session, user, database }: MysqlConversation, pid: number): void {
    // A full server refuses a client before its login.
    if (user === undefined) return;
    this.#pids.set(session!, pid);
    this.#administrator.attempt(createUser(user));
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
