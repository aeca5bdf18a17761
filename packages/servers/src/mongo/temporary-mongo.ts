/** The MongoDB of `barksim record`. It starts from the image of the scenario, and notes the writes of its clients. */
import type net from 'node:net';
import { asDocuments, MongoConversation, type BsonDocument, type MongoCommand } from '@barksim/wire/mongo';
import type { PreparedServer } from '../supervised/launch.ts';
import { withoutRecorded, type Fixtures, type IsDirect, type WriteOrigin } from '../temporary/fixtures.ts';
import { LiveServer, wallMillis } from '../temporary/live-server.ts';
import type { TemporaryServer } from '../temporary/temporary-server.ts';
import { exportFixtures, writesOf } from './fixtures.ts';
import { Monitor } from './monitor.ts';
import { withDefaults, type CompleteOptions, type MongoOptions } from './options.ts';
import { describeMongo } from './setup.ts';

/** The first command of a connection may name no database. */
const SYSTEM_DATABASES = ['', 'admin', 'config', 'local'];

export class TemporaryMongo implements TemporaryServer {
  readonly #prepared: PreparedServer;
  readonly #server: LiveServer;
  readonly #options: CompleteOptions;
  readonly #monitor: Monitor;
  readonly #databases: Set<string>;
  readonly #writes: (WriteOrigin & { readonly write: BsonDocument })[] = [];

  private constructor(prepared: PreparedServer, server: LiveServer, options: CompleteOptions) {
    this.#prepared = prepared;
    this.#server = server;
    this.#options = options;
    this.#monitor = openMonitor(server);
    const existing = asDocuments(this.#monitor.ask('admin', { listDatabases: 1, nameOnly: true })!['databases']);
    this.#databases = new Set([...SYSTEM_DATABASES, options.database, ...existing.map(({ name }) => name as string)]);
  }

  /** `base` is the directory that the paths of the options are relative to. The image leaves out `rowsFiles`. */
  static start(options: MongoOptions, base: string, rowsFiles: readonly string[]): TemporaryMongo {
    const documents = withoutRecorded(options.documents, base, rowsFiles);
    const prepared = describeMongo({ ...options, documents }, base).prepare();
    return LiveServer.start(prepared, (server) => new TemporaryMongo(prepared, server, withDefaults(options)));
  }

  serve(client: net.Socket, pid: number): void {
    const note = (command: MongoCommand, reply: BsonDocument = {}): void => {
      for (const write of writesOf(command, reply)) this.#writes.push({ pid, atMillis: wallMillis(), write });
    };
    const conversation = new MongoConversation({
      onCommand: ({ database }) => this.#provide(database),
      onReply: note,
      onUnacknowledged: note,
    });
    this.#server.serve(client, {
      fromClient(bytes) {
        conversation.fromClient(bytes);
        return bytes;
      },
      fromServer: (bytes) => conversation.fromServer(bytes),
    });
  }

  async fixtures(isDirect: IsDirect): Promise<Fixtures> {
    this.#server.check();
    // A service that creates a unique index at its start would fail with two equal keys from different test cases.
    const indexes = this.#writes.filter(({ write }) => 'createIndexes' in write);
    const writes = [...indexes, ...this.#writes.filter(isDirect)].map(({ write }) => write);
    return LiveServer.run(this.#prepared, (server) =>
      exportFixtures(writes, openMonitor(server), this.#options.database),
    );
  }

  async stop(): Promise<void> {
    this.#server.close();
  }

  /** Tests often have a database of their own, such as `shop-test`. It starts as a copy of the scenario's. */
  #provide(copy: string): void {
    if (this.#databases.has(copy)) return;
    this.#databases.add(copy);
    const { database, user, password } = this.#options;
    const monitor = this.#monitor;
    if (user !== undefined) monitor.ask(copy, { createUser: user, pwd: password, roles: [] });
    for (const { name } of asDocuments(
      monitor.list(database, { listCollections: 1, filter: { type: 'collection' } }),
    )) {
      monitor.ask(copy, { createIndexes: name, indexes: monitor.list(database, { listIndexes: name }) });
      monitor.list(database, { aggregate: name, pipeline: [{ $merge: { into: { db: copy, coll: name } } }] });
    }
  }
}

function openMonitor(server: LiveServer): Monitor {
  const monitor = new Monitor(server.link, { waitUntil: (isDone) => server.waitUntil(isDone) });
  server.waitUntil(() => monitor.isPrimary());
  return monitor;
}
