/** The temporary MongoDB server for `barksim record`. It starts from the scenario's image and logs client writes. */
import type net from 'node:net';
import { asDocuments, MongoConversation, type BsonDocument, type MongoCommand } from '@barksim/wire/mongo';
import { MongoMonitor, wallMillis, type LiveDatabaseSetup, type LiveServer } from '@barksim/servers/internal';
import type { Fixtures, IsDirect, WriteOrigin } from './fixtures.ts';
import { exportFixtures, hasChangedData, writesOf } from './mongo-fixtures.ts';
import type { TemporaryServer } from './temporary-server.ts';

/** Databases that are never created on demand. The empty name covers commands that don't specify a database. */
const SYSTEM_DATABASES = ['', 'admin', 'config', 'local'];

export class TemporaryMongo implements TemporaryServer {
  readonly live: LiveServer;
  readonly #setup: LiveDatabaseSetup;
  readonly #monitor: MongoMonitor;
  readonly #databases: Set<string>;
  readonly #writes: (WriteOrigin & { readonly write: BsonDocument })[] = [];
  readonly #changes: { readonly atMillis: number; readonly transaction: string | undefined }[] = [];
  /** The committed transactions. `undefined` stands for writes outside a transaction, which commit immediately. */
  readonly #committed = new Set<string | undefined>([undefined]);

  constructor(server: LiveServer, setup: LiveDatabaseSetup) {
    this.live = server;
    this.#setup = setup;
    this.#monitor = openMonitor(server);
    const existing = asDocuments(this.#monitor.ask('admin', { listDatabases: 1, nameOnly: true })!['databases']);
    this.#databases = new Set([...SYSTEM_DATABASES, setup.database, ...existing.map(({ name }) => name as string)]);
  }

  serve(client: net.Socket, pid: number): void {
    const note = (command: MongoCommand, reply: BsonDocument = {}): void => {
      const { role, transaction } = command;
      if (hasChangedData(command, reply)) this.#changes.push({ atMillis: wallMillis(), transaction });
      if (role === 'commit' && reply['ok'] !== 0) this.#committed.add(transaction);
      for (const write of writesOf(command, reply)) this.#writes.push({ pid, atMillis: wallMillis(), write });
    };
    const conversation = new MongoConversation({
      onCommand: ({ database }) => this.#provide(database),
      onReply: note,
      onUnacknowledged: note,
    });
    this.live.serve(client, conversation);
  }

  async fixtures(isDirect: IsDirect, fresh: LiveServer): Promise<Fixtures> {
    // Create unique indexes first. Otherwise, duplicate keys from different tests would break the service at startup.
    const indexes = this.#writes.filter(({ write }) => 'createIndexes' in write);
    const writes = [...indexes, ...this.#writes.filter(isDirect)].map(({ write }) => write);
    return exportFixtures(writes, openMonitor(fresh), this.#setup.database);
  }

  async listChangeMillis(): Promise<number[]> {
    return this.#changes.filter(({ transaction }) => this.#committed.has(transaction)).map(({ atMillis }) => atMillis);
  }

  /** Creates a database on first use by copying the scenario's. Tests often use their own, such as `shop-test`. */
  #provide(copy: string): void {
    if (this.#databases.has(copy)) return;
    this.#databases.add(copy);
    const { database, user, password } = this.#setup;
    const monitor = this.#monitor;
    if (user !== undefined) monitor.ask(copy, { createUser: user, pwd: password, roles: [] });
    const collections = monitor.list(database, { listCollections: 1, filter: { type: 'collection' } });
    for (const { name } of asDocuments(collections)) {
      monitor.ask(copy, { createIndexes: name, indexes: monitor.list(database, { listIndexes: name }) });
      monitor.list(database, { aggregate: name, pipeline: [{ $merge: { into: { db: copy, coll: name } } }] });
    }
  }
}

function openMonitor(server: LiveServer): MongoMonitor {
  const monitor = new MongoMonitor(server.link, { waitUntil: (isDone) => server.waitUntil(isDone) });
  server.waitUntil(() => monitor.isPrimary());
  return monitor;
}
