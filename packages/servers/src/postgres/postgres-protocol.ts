/** Watches one life of a PostgreSQL server: its sessions, who waits for whom, and the checks of the scenario. */
import { MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost, IdVariant, Row, Tables } from '@barksim/services/internal';
import { describeSqlError, maskRow } from '@barksim/wire';
import { encodeMessage, type SqlBatch } from '@barksim/wire/postgres';
import type { Protocol } from '../real/relay.ts';
import type { ServerLink } from '../real/server-link.ts';
import { ClientSession, type SessionEvents, type TransactionEnd } from './client-session.ts';
import { Deadlocks } from './deadlocks.ts';
import { Monitor } from './monitor.ts';
import { SqlChecks, type CheckedServer } from './sql-checks.ts';
import { readTables, shiftSequences } from './tables.ts';

/** Checks also run this often without a commit, because a query may depend on the time. */
const CHECK_INTERVAL: Micros = SECOND;
/**
 * The functions that take a lock beyond the end of the transaction. Locks are looked for only after a statement has named
 * one, because the monitor costs a process and a connection. This misses those that only SQL functions take.
 */
const SESSION_LOCK = /pg_(?:try_)?advisory_lock/i;
const HELD_LOCKS = `select pid, case objsubid when 1 then (classid::int8 << 32 | objid::int8)::text
  else '(' || classid::int4 || ', ' || objid::int4 || ')' end from pg_locks where locktype = 'advisory' and granted order by 1, 2`;

/** An advisory lock that a session holds. */
export interface HeldLock {
  readonly session: ClientSession;
  readonly key: string;
  readonly sinceMicros: Micros;
}

export class PostgresProtocol implements Protocol {
  /** As on a disk in the cloud, when it is busy. Races between single statements need this window. */
  readonly maxSyncMicros = 10 * MILLISECOND;
  readonly refusal = encodeMessage('E', 'SFATAL\0VFATAL\0C53300\0Msorry, too many clients already\0\0');
  readonly server: CheckedServer;
  readonly sessions = new Set<ClientSession>();
  readonly checks: SqlChecks;
  locks: readonly HeldLock[] = [];
  readonly #link: ServerLink;
  readonly #host: DeviceHost;
  readonly #monitor: Monitor;
  /** By database. */
  readonly #monitors = new Map<string, Monitor>();
  readonly #deadlocks: Deadlocks;
  readonly #events: SessionEvents = {
    nextTransactionNumber: () => (this.#transactionCount += 1),
    onStatement: (text, database) => {
      this.checks.usedDatabases.add(database);
      this.#usesSessionLocks ||= SESSION_LOCK.test(text);
      this.#mayWait = true;
    },
    onBatch: (session, batch) => this.#deadlocks.noteBatch(session, batch),
    onTransactionEnd: (describe) => {
      this.#describeLastEnd = describe;
      this.#mayWait = true;
    },
    onCommitOfWrites: (session) => {
      for (const { transaction } of this.sessions) transaction?.overlapping.push(session);
    },
    onClose: (session) => void this.sessions.delete(session),
  };
  #transactionCount = 0;
  #usesSessionLocks = false;
  /** Whether a session may have begun to wait for another one. */
  #mayWait = false;
  /** Set if a transaction has ended since the last checks. */
  #describeLastEnd: (() => TransactionEnd) | undefined = undefined;
  #nextCheckMicros: Micros = 0;

  constructor(server: CheckedServer, link: ServerLink, host: DeviceHost, previous: Protocol | undefined) {
    this.server = server;
    this.#link = link;
    this.#host = host;
    this.#monitor = this.#monitorOf(server.database);
    this.#deadlocks = new Deadlocks(host);
    this.checks = new SqlChecks(server, this.#monitor, host);
    if (!(previous instanceof PostgresProtocol)) return;
    this.#transactionCount = previous.#transactionCount;
    for (const session of previous.sessions) session.tellCrash(host);
  }

  openSession(client: string): ClientSession {
    const session = new ClientSession(client, this.#host, this.#events);
    this.sessions.add(session);
    return session;
  }

  /** `pg_terminate_backend` does the same. */
  terminateSession(connection: number): void {
    this.#link.signal('SIGTERM', connection);
  }

  afterInput(isTick: boolean): Micros | undefined {
    this.#tellBatches();
    if (this.#mayWait) this.#findBlockers();
    const [describeCause, nowMicros] = [this.#describeLastEnd, this.#host.monotonicMicros()];
    // A procedure or a list of statements can commit several times. Each sync ends in a tick.
    const mayHaveCommitted = isTick && [...this.sessions].some(({ running }) => running && !isOnlyCommit(running));
    if (describeCause !== undefined || mayHaveCommitted || nowMicros >= this.#nextCheckMicros) {
      this.#describeLastEnd = undefined;
      this.#nextCheckMicros = nowMicros + CHECK_INTERVAL;
      this.checks.run(describeCause);
      if (this.#usesSessionLocks) this.#findLocks(nowMicros);
    }
    this.#tellBatches();
    return this.checks.isEmpty ? undefined : this.#nextCheckMicros;
  }

  query(link: ServerLink, text: string): string[] {
    const batch = new Monitor(link, this.server.database).ask(text);
    return batch === undefined
      ? ['no reply: the server is starting or full, or the query would wait']
      : formatBatch(batch);
  }

  /** The tables of other databases than that of the options have its name in front. */
  readTables(variant: IdVariant): Tables | string {
    const tables: Record<string, readonly Row[]> = {};
    for (const database of this.#listDatabases()) {
      const found = readTables(this.#monitorOf(database), variant);
      if (typeof found === 'string') return found;
      const prefix = database === this.server.database ? '' : `${database}.`;
      for (const [name, rows] of Object.entries(found)) tables[prefix + name] = rows;
    }
    return tables;
  }

  shiftIds(variant: IdVariant): void {
    for (const database of this.#listDatabases()) shiftSequences(this.#monitorOf(database), variant);
  }

  noteFailedRace(): void {
    this.#deadlocks.noteFailedRace();
  }

  #listDatabases(): Set<string> {
    return new Set([this.server.database, ...this.checks.usedDatabases]);
  }

  #monitorOf(database: string): Monitor {
    if (!this.#monitors.has(database))
      this.#monitors.set(database, new Monitor(this.#link, database, (value) => this.#host.probe.noteSecret(value)));
    return this.#monitors.get(database)!;
  }

  /** Tells a commit before the statements that have waited for its locks. */
  #tellBatches(): void {
    const sessions = [...this.sessions].filter(({ untold }) => untold.length > 0);
    for (const session of sessions.sort((a, b) => a.untold[0]!.rank - b.untold[0]!.rank)) session.tellBatches();
  }

  #findBlockers(): void {
    this.#mayWait = false;
    const waiting = [...this.sessions].filter(({ running }) => running !== undefined && !isOnlyCommit(running));
    if (waiting.length === 0 || this.sessions.size < 2) return;
    const pids = waiting.map(({ pid }) => pid ?? 0);
    const sql = `select pid, unnest(pg_blocking_pids(pid)) from unnest(array[${pids}]) pid order by 1, 2`;
    const rows = this.#monitor.ask(sql)?.results[0]?.rows ?? [];
    for (const session of waiting) {
      const blockers = rows.flatMap(([pid, other]) => (Number(pid) === session.pid ? this.#sessionsOf(other) : []));
      const added = blockers.filter((blocker) => !session.blockers.includes(blocker));
      session.blockers = blockers;
      if (added.length > 0) session.tellWait(added);
    }
  }

  #findLocks(nowMicros: Micros): void {
    const rows = this.#monitor.ask(HELD_LOCKS)?.results[0]?.rows;
    if (rows === undefined) return;
    this.locks = rows.flatMap(([pid, key]) =>
      this.#sessionsOf(pid).map((session) => {
        const known = this.locks.find((lock) => lock.session === session && lock.key === key);
        return known ?? { session, key: key!, sinceMicros: nowMicros };
      }),
    );
  }

  #sessionsOf(pid: string | null | undefined): ClientSession[] {
    return [...this.sessions].filter((session) => session.pid === Number(pid));
  }
}

/** A commit waits for its sync, and seldom for a lock. */
function isOnlyCommit({ statements }: SqlBatch): boolean {
  return statements.length === 1 && /^\s*commit\W*$/i.test(statements[0]!.text);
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
