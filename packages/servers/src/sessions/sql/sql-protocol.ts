/** Tracks a SQL server's sessions and lock waits during one boot, and runs the scenario's checks. */
import { MILLISECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost, IdVariant, Row, Tables } from '@barksim/services/internal';
import { describeSqlError, maskRow, type SqlBatch } from '@barksim/wire';
import type { Protocol, Session } from '../../relay/protocol.ts';
import type { ServerLink } from '../../supervised/server-link.ts';
import { DatabaseWatch } from '../database-watch.ts';
import { QueryChecks, type CheckedServer } from '../query-checks.ts';
import { Deadlocks } from './deadlocks.ts';
import type { Dialect } from './dialect.ts';
import { Monitor } from './monitor.ts';
import { answerOf } from './sql-checks.ts';
import { SqlClientSession, type SqlSessionEvents } from './sql-client-session.ts';
import { readTables } from './tables.ts';

export interface SqlServer extends CheckedServer<string> {
  readonly dialect: Dialect;
}

export class SqlProtocol implements Protocol {
  /** This sync latency is typical of a busy cloud disk, and long enough to expose races between single statements. */
  readonly maxSyncMicros = 10 * MILLISECOND;
  readonly refusal: string;
  readonly stopSignal: Protocol['stopSignal'];
  readonly waitsForClient: Protocol['waitsForClient'];
  readonly headStartMicros: Protocol['headStartMicros'];
  readonly watch: DatabaseWatch<SqlClientSession, string>;
  readonly #dialect: Dialect;
  readonly #database: string;
  readonly #link: ServerLink;
  readonly #host: DeviceHost;
  readonly #monitor: Monitor;
  readonly #waitMonitor: Monitor;
  /** barksim's own monitoring sessions, one per database. */
  readonly #monitors = new Map<string, Monitor>();
  readonly #deadlocks: Deadlocks;
  /** Advisory locks seen in statements. We only query locks after seeing one, since that takes a connection. */
  readonly #namedLocks = new Set<string>();
  /** Login failures that were already reported. Pools retry, so each failure is only reported once. */
  readonly #wrongLogins = new Set<string>();
  #hasNewStatement = false;

  constructor(server: SqlServer, link: ServerLink, host: DeviceHost, previous?: Protocol) {
    const { dialect, database } = server;
    this.refusal = dialect.refusal;
    this.stopSignal = dialect.stopSignal;
    this.waitsForClient = dialect.waitsForClient;
    this.headStartMicros = dialect.headStartMicros;
    this.#dialect = dialect;
    this.#database = database;
    this.#link = link;
    this.#host = host;
    this.#monitor = this.#monitorOf(database);
    this.#waitMonitor = this.#monitorOf(dialect.waitMonitorDatabase ?? database);
    this.#deadlocks = new Deadlocks(host);
    const checks = new QueryChecks(server, (sql) => answerOf(this.#monitor.ask(sql), dialect), host);
    this.watch = new DatabaseWatch(checks, host, previous);
  }

  isReady(): boolean {
    return this.#dialect.isReady?.(this.#monitor) ?? true;
  }

  isServing(): boolean {
    return this.watch.isServing;
  }

  openSession(client: string): Session {
    const events: SqlSessionEvents = {
      ...this.watch.events,
      onStatement: (statement, database) => {
        if (database !== undefined) this.watch.checks.usedDatabases.add(database);
        for (const name of this.#dialect.locksNamedBy(statement)) this.#namedLocks.add(name);
        this.#hasNewStatement = true;
      },
      onBatch: (session, batch) => {
        if (batch.error?.code === this.#dialect.deadlockCode) this.#deadlocks.noteAbort(session, batch);
      },
      onWrongLogin: (advice) => {
        const text = `refuses a login from ${client}. ${advice}`;
        if (!this.#wrongLogins.has(text)) this.#host.probe.note(text);
        this.#wrongLogins.add(text);
      },
    };
    const session = new SqlClientSession(client, this.#host, events, this.#dialect);
    this.watch.sessions.add(session);
    const terminate = (connection: number): void =>
      this.#dialect.terminateSession({ connection, pid: session.pid }, this.#link, this.#monitor);
    return { ...session.tap, terminate };
  }

  afterInput(isTick: boolean): Micros | undefined {
    const { watch } = this;
    watch.reportBatches();
    const areChecksLate = this.#monitor.takeLateReply();
    if (this.#waitMonitor.takeLateReply() || this.#hasNewStatement || watch.hasNewEnd) this.#findBlockers();
    // A procedure or a list of statements can commit before it replies, so check whenever a sync may have ended.
    const hasChecked = watch.runDueChecks(areChecksLate || (isTick && [...watch.sessions].some(mayWait)));
    if (hasChecked && this.#namedLocks.size > 0) this.#findLocks();
    watch.reportBatches();
    return watch.wakeMicros;
  }

  query(link: ServerLink, text: string): string[] {
    const batch = new Monitor(this.#dialect, link, this.#database).blocking.ask(text);
    return batch === undefined
      ? ['no reply: the server is starting or out of connections, or the query would block']
      : formatBatch(batch);
  }

  /** Reads all tables. Those outside the configured database are prefixed with their database's name. */
  readTables(variant: IdVariant): Tables | string {
    const tables: Record<string, readonly Row[]> = {};
    for (const database of this.#listDatabases()) {
      const found = readTables(this.#dialect, this.#monitorOf(database).blocking, variant);
      if (typeof found === 'string') return found;
      const prefix = database === this.#database ? '' : `${database}.`;
      for (const [name, rows] of Object.entries(found)) tables[prefix + name] = rows;
    }
    return tables;
  }

  shiftIds(variant: IdVariant): void {
    for (const database of this.#listDatabases()) this.#dialect.shiftIds(this.#monitorOf(database).blocking, variant);
  }

  noteFailedRace(): void {
    this.#deadlocks.noteFailedRace();
  }

  #listDatabases(): Set<string> {
    return new Set([this.#database, ...this.watch.checks.usedDatabases]);
  }

  #monitorOf(database: string): Monitor {
    return this.#monitors.getOrInsertComputed(
      database,
      () => new Monitor(this.#dialect, this.#link, database, (value) => this.#host.probe.noteSecret(value)),
    );
  }

  #findBlockers(): void {
    this.#hasNewStatement = false;
    const sessions = [...this.watch.sessions];
    const waiting = sessions.filter(mayWait);
    const mayBeBlocked = waiting.length > 0 && sessions.length > 1;
    const waits = mayBeBlocked ? this.#dialect.findWaits(this.#waitMonitor, waiting, sessions) : [];
    if (waits === undefined) return;
    for (const session of waiting) {
      const blockers = waits.flatMap(({ waiter, holder }) => (waiter === session.pid ? this.#sessionsOf(holder) : []));
      const added = blockers.filter((blocker) => !session.blockers.includes(blocker));
      session.blockers = blockers;
      if (added.length > 0) session.reportWait(added);
    }
    for (const session of sessions) {
      const waiters = waiting.filter(({ blockers }) => blockers.includes(session));
      const rivals = session.blockers.length > 0 ? session.blockers : waiters;
      if (rivals.length > 0) session.rivals = rivals.map(({ subject }) => subject);
    }
  }

  #findLocks(): void {
    const held = this.#dialect.findLocks(this.#monitor, [...this.#namedLocks]);
    if (held === undefined) return;
    this.watch.locks = held.flatMap(({ holder, key }) =>
      this.#sessionsOf(holder).map((session) => {
        const known = this.watch.locks.find((lock) => lock.session === session && lock.key === key);
        return known ?? { session, key, sinceMicros: this.#host.monotonicMicros() };
      }),
    );
  }

  #sessionsOf(pid: number): SqlClientSession[] {
    return [...this.watch.sessions].filter((session) => session.pid === pid);
  }
}

/** Whether a session may be waiting for a lock. A lone COMMIT doesn't count, since it usually waits for a sync. */
function mayWait({ running }: SqlClientSession): boolean {
  if (running === undefined) return false;
  return running.statements.length > 1 || !/^\s*commit\W*$/i.test(running.statements[0]!.text);
}

/** Formats the results as `psql` does. */
function formatBatch({ results, error }: SqlBatch): string[] {
  if (error !== undefined) return [describeSqlError(error)];
  return results.flatMap(({ tag, columns, rows }) => {
    if (columns.length === 0) return [tag];
    const cells = [columns, ...rows.map((row) => maskRow(columns, row).map((value) => value ?? 'NULL'))];
    const widths = columns.map((_, column) => cells.reduce((width, row) => Math.max(width, row[column]!.length), 0));
    const [head, ...body] = cells.map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join(' | ')
        .trimEnd(),
    );
    const rule = widths.map((width) => '-'.repeat(width)).join('-+-');
    return [head!, rule, ...body, rows.length === 1 ? '(1 row)' : `(${rows.length} rows)`];
  });
}
