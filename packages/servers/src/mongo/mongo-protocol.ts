/** Tracks a MongoDB server's commands and transactions during one boot, and runs the scenario's checks. */
import type { DeviceHost, Row, Tables } from '@barksim/services/internal';
import { MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import {
  asDocument,
  countDocuments,
  formatValue,
  LONG,
  MongoConversation,
  transactionKey,
  type BsonDocument,
  type MongoCommand,
} from '@barksim/wire/mongo';
import type { Protocol, Session } from '../relay/protocol.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { DatabaseWatch } from '../sessions/database-watch.ts';
import { QueryChecks, type CheckedServer } from '../sessions/query-checks.ts';
import { readCollections, rowOf } from './collections.ts';
import { renamingMember } from './member-name.ts';
import { CheckReader } from './mongo-checks.ts';
import { MongoSession } from './mongo-session.ts';
import { Monitor, sendCommand } from './monitor.ts';
import { parseQuery, type Aggregation } from './shell-query.ts';

export interface WatchedMongo extends CheckedServer<Aggregation> {
  readonly isReplicaSet: boolean;
}

/** How often barksim asks which transactions are still open, because the server may abort one without notice. */
const SWEEP_MICROS: Micros = SECOND;
const OPEN_TRANSACTIONS = [
  { $currentOp: { allUsers: true, idleSessions: true } },
  { $project: { lsid: 1, txnNumber: '$transaction.parameters.txnNumber' } },
];
/** How long barksim waits for its own queries. Each clock read advances virtual time, so they aren't instant. */
const MONITOR_TIMEOUT_MICROS: Micros = 20 * MILLISECOND;
const SYSTEM_DATABASES = ['config', 'local'];

export class MongoProtocol implements Protocol {
  /** The maximum duration of a disk sync. It is short because one commit may wait for several syncs. */
  readonly maxSyncMicros = 4 * MILLISECOND;
  readonly waitsForClient = true;
  readonly headStartMicros = 3 * SECOND;
  readonly watch: DatabaseWatch<MongoSession, Aggregation>;
  readonly checkReader: CheckReader;
  readonly #database: string;
  readonly #link: ServerLink;
  readonly #host: DeviceHost;
  readonly #monitor: Monitor;
  /** The sessions for explicit transactions, by transaction key. They can outlive their connections. */
  readonly #transactions = new Map<string | undefined, MongoSession>();
  #nextSweepMicros: Micros = 0;

  constructor(server: WatchedMongo, link: ServerLink, host: DeviceHost, previous?: Protocol) {
    this.#database = server.database;
    this.#link = link;
    this.#host = host;
    this.#monitor = new Monitor(link, {
      waitUntil: (isDone) => link.runUntil(isDone, MONITOR_TIMEOUT_MICROS),
      onSecret: (value) => host.probe.noteSecret(value),
    });
    const lastReader = (previous as MongoProtocol | undefined)?.checkReader;
    this.checkReader = new CheckReader(this.#monitor, server.database, server.isReplicaSet, lastReader);
    const checks = new QueryChecks(server, (query) => this.checkReader.answer(query), host);
    this.watch = new DatabaseWatch(checks, host, previous);
  }

  /**
   * How late the server's timers may fire, which lets its many polling threads wake up together. It is 0 while a
   * command is running, because a command may sleep many times and the delays would add up.
   */
  get timerSlackMicros(): Micros {
    return this.isServing() ? 0 : 500 * MILLISECOND;
  }

  isReady(): boolean {
    return this.#monitor.isPrimary();
  }

  isServing(): boolean {
    return this.watch.isServing;
  }

  openSession(client: string): Session {
    const own = this.#addSession(client);
    const running = new Map<MongoCommand, MongoSession>();
    let isClosed = false;
    const onCommand = (command: MongoCommand): void => {
      if (command.role !== 'hello' && command.role !== 'login') running.set(command, this.#begin(command, own));
    };
    const onReply = (command: MongoCommand, reply: BsonDocument): void => {
      running.get(command)?.end(command, reply);
      running.delete(command);
    };
    const conversation = new MongoConversation({
      onCommand,
      onReply,
      onUnacknowledged: (command) => this.#begin(command, own).end(command, {}),
      // Register secrets for masking here, because the packet is traced before the client reads it.
      onSecret: (value) => this.#host.probe.noteSecret(value),
    });
    return {
      fromClient: (bytes) => {
        // A command that was in flight when the server closed the connection never runs.
        if (!isClosed) conversation.fromClient(bytes);
      },
      fromServer: (bytes) => conversation.fromServer(bytes),
      adaptOutput: renamingMember(this.#host.name),
      terminate: (connection) => this.#terminate(connection),
      onClose: () => {
        isClosed = true;
        for (const [command, session] of running) session.end(command, undefined);
        this.watch.reportBatches();
        this.watch.sessions.delete(own);
      },
    };
  }

  #terminate(connection: number): void {
    const killSessions = Array.from(this.#transactions.values(), ({ opening }) => opening!.body['lsid'] ?? null);
    this.#link.close(connection);
    if (killSessions.length > 0) sendCommand(this.#link, 'admin', { killSessions });
  }

  afterInput(): Micros | undefined {
    this.watch.reportBatches();
    this.watch.runDueChecks();
    // No timer is needed for this sweep, because the server's own timers trigger it often enough.
    if (this.#host.monotonicMicros() >= this.#nextSweepMicros) this.#closeAbortedTransactions();
    this.watch.reportBatches();
    for (const [key, session] of this.#transactions) {
      if (session.transaction !== undefined) continue;
      this.#transactions.delete(key);
      this.watch.sessions.delete(session);
    }
    return this.watch.wakeMicros;
  }

  query(link: ServerLink, text: string): string[] {
    const command = text === 'db.getCollectionNames()' ? { listCollections: 1, nameOnly: true } : parseQuery(text);
    const monitor = new Monitor(link, { waitUntil: (isDone) => link.runUntil(isDone, SECOND) });
    const documents = monitor.list(this.#database, command);
    if (typeof documents === 'string') return [documents];
    return [...documents.map((document) => formatValue(document, LONG)), `(${countDocuments(documents.length)})`];
  }

  /** Reads all collections. Those outside the configured database are prefixed with their database's name. */
  readTables(): Tables | string {
    const tables = new Map<string, readonly Row[]>();
    for (const database of new Set([this.#database, ...this.watch.checks.usedDatabases])) {
      const found = readCollections(this.#monitor, database);
      if (typeof found === 'string') return found;
      const prefix = database === this.#database ? '' : `${database}.`;
      for (const [name, documents] of found) tables.set(prefix + name, documents.map(rowOf));
    }
    return Object.fromEntries(tables);
  }

  #addSession(client: string): MongoSession {
    const session = new MongoSession(client, this.#host, this.watch.events);
    this.watch.sessions.add(session);
    return session;
  }

  /** Starts tracking a command. Returns its transaction's session, or `own` (the connection's) if there is none. */
  #begin(command: MongoCommand, own: MongoSession): MongoSession {
    const { role, collection, database, transaction, body } = command;
    if (collection !== '' && !SYSTEM_DATABASES.includes(database)) this.watch.checks.usedDatabases.add(database);
    const { w = 'majority' } = asDocument(body['writeConcern']);
    if (role !== 'chore' && w !== 'majority') this.checkReader.isMajority = false;
    if (transaction !== undefined && body['startTransaction'] === true && !this.#transactions.has(transaction))
      this.#transactions.set(transaction, Object.assign(this.#addSession(own.client), { opening: command }));
    const session = this.#transactions.get(transaction) ?? own;
    session.begin(command);
    return session;
  }

  #closeAbortedTransactions(): void {
    const nowMicros = this.#host.monotonicMicros();
    this.#nextSweepMicros = nowMicros + SWEEP_MICROS;
    const idle = [...this.#transactions].filter(
      ([, { running, transaction }]) =>
        running === undefined && (transaction?.startedAtMicros ?? Infinity) <= nowMicros - SWEEP_MICROS,
    );
    if (idle.length === 0) return;
    const open = this.#monitor.list('admin', { aggregate: 1, pipeline: OPEN_TRANSACTIONS });
    if (typeof open === 'string') return;
    for (const [key, session] of idle) {
      if (open.some((operation) => transactionKey(operation) === key)) continue;
      this.#transactions.delete(key);
      session.close();
    }
  }
}
