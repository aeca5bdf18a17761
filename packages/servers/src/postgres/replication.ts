/** Runs a PostgreSQL primary with hot standbys. All nodes start from the same data, so no base backup is needed. */
import { digestOf } from '@barksim/processes';
import { type DeviceHost, type IdVariant, type ReplicatedProgram, type Tables } from '@barksim/services/internal';
import { SECOND, type Micros } from '@barksim/sim-core';
import type { NodeLaunch, ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { Protocol, Session } from '../relay/protocol.ts';
import { findRelay } from '../relay/real-server.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { watchOf } from '../sessions/database-watch.ts';
import { Monitor } from '../sessions/sql/monitor.ts';
import { SqlProtocol, type SqlServer } from '../sessions/sql/sql-protocol.ts';
import { DEFAULTS, type PostgresOptions } from './options.ts';
import { describePostgres } from './setup.ts';

/** The file for replication settings. Unlike command-line arguments, it can be overridden with `alter system`. */
const CONFIG = 'replication.conf';
/** How often a standby's role is polled. A promotion may finish after the statement that requested it. */
const ROLE_INTERVAL: Micros = SECOND;
/** How long barksim waits before promoting a standby, so that the user's own failover logic can act first. */
const PROMOTION_DELAY: Micros = 5 * SECOND;
const LOG_POSITION = "select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'";

/**
 * Makes the first node the primary. Only that node uses `synchronous_standby_names`. A promoted standby may have no
 * standbys of its own, so the setting could block its commits forever.
 */
export function describeReplicatedPostgres(options: PostgresOptions, base: string): ServerSetup {
  const awaited = options.settings?.['synchronous_standby_names'] ?? '';
  const setup = describePostgres(options, base);
  return {
    ...setup,
    digest: digestOf(setup.digest, CONFIG),
    forNode: (place) => launchOfNode(place, options.port ?? DEFAULTS.port, String(awaited)),
  };
}

function launchOfNode({ name, index, peers }: ServerPlace, port: number, awaited: string): NodeLaunch {
  const settings = {
    include: 'postgresql.conf',
    // `synchronous_standby_names` identifies a standby by this name.
    cluster_name: name,
    wal_keep_size: '1GB',
    wal_retrieve_retry_interval: '1s',
    ...(index === 0 ? { synchronous_standby_names: awaited } : { primary_conninfo: conninfoOf(peers[0]!, port) }),
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key} '${value.replaceAll("'", "''")}'\n`);
  return {
    args: [`--config_file=${CONFIG}`],
    files: { [CONFIG]: lines.join(''), ...(index > 0 && { 'standby.signal': '' }) },
  };
}

function conninfoOf(primary: string, port: number): string {
  return `host=${primary} port=${port} user=postgres sslmode=disable gssencmode=disable`;
}

/**
 * The primary is the only node that a fault may permanently remove. A standby's clients have no other server to switch
 * to, and synchronous commits could wait for the standby forever.
 */
export const REPLICATED_POSTGRES: ReplicatedProgram = {
  listReplaceable: (group, { roster }) => (roster.groups[group]!.length > 1 ? [roster.groups[group]![0]!] : []),
};

export class ReplicatedPostgresProtocol extends SqlProtocol {
  readonly #host: DeviceHost;
  readonly #monitor: Monitor;
  readonly #link: ServerLink;
  #nextRoleMicros: Micros = 0;
  /** The node that this standby replicates from. */
  #followed: string;
  /** When this standby noticed that there is no primary left. */
  #orphanedMicros: Micros | undefined = undefined;
  /** The standby's WAL position in bytes. It is only tracked during a failover. */
  #logPosition = -1;

  constructor(server: SqlServer, link: ServerLink, host: DeviceHost, previous?: Protocol) {
    super(server, link, host, previous);
    this.#host = host;
    this.#link = link;
    this.#monitor = new Monitor(server.dialect, link, server.database);
    this.#followed = previous instanceof ReplicatedPostgresProtocol ? previous.#followed : host.place.peers[0]!;
    this.watch.isPromoted = watchOf(previous)?.isPromoted ?? false;
  }

  get #isStandby(): boolean {
    return this.#host.place.index > 0 && !this.watch.isPromoted;
  }

  /** How late the server's timers may fire. Delaying them keeps an idle standby from waking up ten times a second. */
  get timerSlackMicros(): Micros {
    return this.#isStandby && !this.watch.isServing ? ROLE_INTERVAL : 0;
  }

  /** Whether a client may be waiting on this node. Always true for a standby, since commits may wait for its syncs. */
  override isServing(): boolean {
    return this.#isStandby || super.isServing();
  }

  override openSession(client: string): Session {
    if (!this.#host.place.peers.includes(client)) return super.openSession(client);
    // Replication connections aren't tracked, since they carry no statements to report or check.
    return { terminate: (connection) => this.#link.signal('SIGTERM', connection) };
  }

  override afterInput(isTick: boolean): Micros | undefined {
    const isRoleDue = this.watch.hasNewEnd || this.#host.monotonicMicros() >= this.#nextRoleMicros;
    const wakeMicros = super.afterInput(isTick);
    if (this.#isStandby && isRoleDue) this.#lookForPromotion();
    if (!this.isFailingOver()) return wakeMicros;
    if (isRoleDue) this.#failOver();
    return Math.min(wakeMicros ?? Infinity, this.#nextRoleMicros);
  }

  /** Whether this is a standby whose primary is permanently lost. */
  isFailingOver(): boolean {
    return this.#isStandby && this.#host.isLost(this.#followed);
  }

  /** Reads the tables on a primary. A standby returns none, or its rows would be counted twice for the group. */
  override readTables(variant: IdVariant): Tables | string {
    return this.#isStandby ? {} : super.readTables(variant);
  }

  #lookForPromotion(): void {
    this.#nextRoleMicros = this.#host.monotonicMicros() + ROLE_INTERVAL;
    if (this.#readValue('select pg_is_in_recovery()') !== 'f') return;
    this.watch.isPromoted = true;
    this.#host.probe.sometimes('database/promotion');
    this.#host.probe.note('is now a primary');
  }

  /** Acts like Patroni: the standby with the longest log takes over, and the others follow it. */
  #failOver(): void {
    const members = this.#listRemaining();
    const primary = members.find((each) => !each.#isStandby);
    if (primary !== undefined) return this.#follow(primary.#host.name);
    const nowMicros = this.#host.monotonicMicros();
    this.#orphanedMicros ??= nowMicros;
    this.#logPosition = Number(this.#readValue(LOG_POSITION) ?? this.#logPosition);
    const successor = members.reduce((best, each) => (each.#logPosition > best.#logPosition ? each : best));
    if (successor === this && nowMicros >= this.#orphanedMicros + PROMOTION_DELAY)
      this.#monitor.ask('select pg_promote(wait => false)');
  }

  #follow(primary: string): void {
    const run = (sql: string): boolean =>
      this.#monitor.ask(sql, (isDone) => this.#link.runUntil(isDone, ROLE_INTERVAL)) !== undefined;
    const change = `alter system set primary_conninfo = '${conninfoOf(primary, this.#link.port)}'`;
    if (!run(change) || !run('select pg_reload_conf()')) return;
    this.#followed = primary;
    this.#orphanedMicros = undefined;
    this.#host.probe.note(`is now a standby of ${primary}`);
  }

  #listRemaining(): ReplicatedPostgresProtocol[] {
    return this.#host.place.peers.flatMap((name) => {
      const protocol = this.#host.isLost(name) ? undefined : findRelay(this.#host.stateOf(name))?.protocol;
      return protocol instanceof ReplicatedPostgresProtocol ? protocol : [];
    });
  }

  #readValue(sql: string): string | undefined {
    return this.#monitor.ask(sql)?.results[0]?.rows[0]?.[0] ?? undefined;
  }
}
