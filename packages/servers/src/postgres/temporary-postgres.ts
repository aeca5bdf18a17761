/** The PostgreSQL of `barksim record`. It starts from the image of the scenario, and logs the rows that clients write. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import type net from 'node:net';
import path from 'node:path';
import { encodeLogin } from '@barksim/wire/postgres';
import { ServerError } from '../supervised/server-error.ts';
import { withoutRecorded, type Fixtures, type IsDirect } from '../temporary/fixtures.ts';
import {
  readBytes,
  startServerProcess,
  type ServerProcess,
  type TemporaryServer,
} from '../temporary/temporary-server.ts';
import { exportFixtures, LOG_WRITES, PID_SETTING, quoteText, readWrites } from './fixtures.ts';
import type { PostgresOptions } from './options.ts';
import { describePostgres, quoteName, toolOf } from './setup.ts';

/** Copies of the scenario's database: as the migrations have left it, and with the log of writes. */
const [MIGRATED, TEMPLATE] = ['barksim_migrated', 'barksim_template'];
const ONLY_UNIX_SOCKET = ['--listen_addresses=', '--port=5432', '--unix_socket_directories=..'];
const SETTINGS = ['--fsync=off', '--log_line_prefix=', '--log_error_verbosity=terse', '--log_min_messages=log'];
/** The requests for TLS and for GSSAPI have only a length and a code. */
const ENCRYPTION_REQUEST_BYTES = 8;
const MAX_LOGIN_BYTES = 10_000;
const PROTOCOL_MAJOR = 3;

export class TemporaryPostgres implements TemporaryServer {
  readonly #process: ServerProcess;
  readonly #psql: string;
  /** The statements that have created a user or a database. One that a test drops stays dropped. */
  readonly #created = new Set<string>();

  private constructor(process: ServerProcess, psql: string) {
    this.#process = process;
    this.#psql = psql;
  }

  /** `base` is the directory that the paths of the options are relative to. The image leaves out `rowsFiles`. */
  static async start(options: PostgresOptions, base: string, rowsFiles: readonly string[]): Promise<TemporaryPostgres> {
    const sql = withoutRecorded(options.sql, base, rowsFiles);
    const { launch, image } = describePostgres({ ...options, sql }, base).prepare();
    const process = await startServerProcess(
      { launch: { ...launch, args: [...launch.args, ...ONLY_UNIX_SOCKET, ...SETTINGS] }, image },
      { socket: '../.s.PGSQL.5432', isReady },
    );
    const server = new TemporaryPostgres(process, toolOf(launch.installation, 'psql'));
    const { database = 'postgres' } = options;
    const copyTo = (name: string): string => `create database ${name} template ${quoteName(database)};`;
    try {
      server.#run(database, [copyTo(MIGRATED), LOG_WRITES, copyTo(TEMPLATE)].join('\n'));
      server.#run('template1', LOG_WRITES);
    } catch (error) {
      await server.stop();
      throw error;
    }
    return server;
  }

  serve(client: net.Socket, pid: number): void {
    this.#logIn(client, pid).catch(() => client.destroy());
  }

  async fixtures(isDirect: IsDirect): Promise<Fixtures> {
    const writes = await readWrites(this.#process.logFile);
    return exportFixtures(writes.filter(isDirect), (sql) => this.#run(MIGRATED, sql));
  }

  stop(): Promise<void> {
    return this.#process.stop();
  }

  /** Adds the process of the client to the settings of its session. */
  async #logIn(client: net.Socket, pid: number): Promise<void> {
    const head = await readBytes(client, 4);
    const length = head.readUInt32BE();
    if (length < ENCRYPTION_REQUEST_BYTES || length > MAX_LOGIN_BYTES) return void client.destroy();
    const body = await readBytes(client, length - head.length);
    if (length === ENCRYPTION_REQUEST_BYTES) {
      client.write('N');
      return this.#logIn(client, pid);
    }
    if (body.readUInt16BE() === PROTOCOL_MAJOR) {
      this.#provide(readLogin(body, 'utf8'));
      client.unshift(encodeLogin({ ...readLogin(body, 'latin1'), [PID_SETTING]: String(pid) }), 'latin1');
    } else {
      client.unshift(Buffer.concat([head, body]));
    }
    this.#process.serve(client, pid);
  }

  /** Tests often have a user and a database of their own, such as `shop_test`. */
  #provide({ user = 'postgres', database = user }: Readonly<Record<string, string>>): void {
    this.#create(`create user ${quoteName(user)} superuser`, `pg_roles where rolname = ${quoteText(user)}`);
    this.#create(
      `create database ${quoteName(database)} template ${TEMPLATE}`,
      `pg_database where datname = ${quoteText(database)}`,
    );
  }

  #create(statement: string, existing: string): void {
    if (this.#created.has(statement)) return;
    this.#created.add(statement);
    this.#run(MIGRATED, `select ${quoteText(statement)} where not exists (select from ${existing}) \\gexec`);
  }

  /** Returns the values that the statements select. */
  #run(database: string, sql: string): string {
    const args = ['--no-psqlrc', '--quiet', '--no-align', '--tuples-only', '--set=ON_ERROR_STOP=1'];
    const host = path.dirname(this.#process.socket);
    const env = { PGHOST: host, PGPORT: '5432', PGUSER: 'postgres', PGDATABASE: database, PGCLIENTENCODING: 'UTF8' };
    const { status, stdout, stderr } = spawnSync(this.#psql, args, {
      env,
      input: sql,
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (status !== 0) throw new ServerError(`the temporary PostgreSQL has failed: ${stderr}`);
    return stdout;
  }
}

/** The last line of this file has the status of the server. */
function isReady(data: string): boolean {
  return /^ready/m.test(fs.readFileSync(path.join(data, 'postmaster.pid'), 'utf8'));
}

function readLogin(body: Buffer, encoding: BufferEncoding): Record<string, string> {
  const words = body.toString(encoding, 4).split('\0');
  return Object.fromEntries(words.flatMap((name, at) => (at % 2 === 0 && name !== '' ? [[name, words[at + 1]!]] : [])));
}
