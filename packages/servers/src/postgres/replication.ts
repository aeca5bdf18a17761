/** A group of PostgreSQL servers as a primary and its hot standbys. All start from the same image, so none needs a backup. */
import { digestOf, type DeviceHost, type IdVariant, type Tables } from '@barksim/services/internal';
import { SECOND, type Micros } from '@barksim/sim-core';
import type { NodeLaunch, ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { Protocol, Session } from '../supervised/protocol.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { watchOf } from '../sessions/database-watch.ts';
import { Monitor } from '../sessions/sql/monitor.ts';
import { SqlProtocol, type SqlServer } from '../sessions/sql/sql-protocol.ts';
import type { PostgresOptions } from './options.ts';
import { describePostgres } from './setup.ts';

/** Unlike arguments, the settings of a file give way to `alter system`. */
const CONFIG = 'replication.conf';
/** The log that a standby streams has no statements to tell or to judge. */
const OF_STANDBY: Session = {};
/** A promotion may end after the statement that has asked for it. */
const ROLE_INTERVAL: Micros = SECOND;

/** The first node is the primary. Only it waits for `synchronous_standby_names`: a promoted standby may be alone. */
export function describeReplicatedPostgres(options: PostgresOptions, base: string): ServerSetup {
  const awaited = options.settings?.['synchronous_standby_names'] ?? '';
  const setup = describePostgres(options, base);
  return {
    ...setup,
    digest: digestOf(setup.digest, CONFIG),
    forNode: (place) => launchOfNode(place, options.port ?? 5432, String(awaited)),
  };
}

function launchOfNode({ name, index, peers }: ServerPlace, port: number, awaited: string): NodeLaunch {
  const settings = {
    include: 'postgresql.conf',
    // `synchronous_standby_names` knows a standby by this name.
    cluster_name: name,
    wal_keep_size: '1GB',
    wal_retrieve_retry_interval: '1s',
    ...(index === 0
      ? { synchronous_standby_names: awaited }
      : { primary_conninfo: `host=${peers[0]} port=${port} user=postgres sslmode=disable gssencmode=disable` }),
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key} '${value.replaceAll("'", "''")}'\n`);
  return {
    args: [`--config_file=${CONFIG}`],
    files: { [CONFIG]: lines.join(''), ...(index > 0 && { 'standby.signal': '' }) },
  };
}

export class ReplicatedPostgresProtocol extends SqlProtocol {
  readonly #host: DeviceHost;
  readonly #monitor: Monitor;
  #nextRoleMicros: Micros = 0;

  constructor(server: SqlServer, link: ServerLink, host: DeviceHost, previous: Protocol | undefined) {
    super(server, link, host, previous);
    this.#host = host;
    this.#monitor = new Monitor(server.dialect, link, server.database);
    this.watch.isPromoted = watchOf(previous)?.isPromoted ?? false;
  }

  get #isStandby(): boolean {
    return this.#host.place.index > 0 && !this.watch.isPromoted;
  }

  /** A commit of the primary may wait for the sync of a standby. */
  override isServing(): boolean {
    return this.#isStandby || super.isServing();
  }

  override openSession(client: string): Session {
    return this.#host.place.peers.includes(client) ? OF_STANDBY : super.openSession(client);
  }

  override afterInput(isTick: boolean): Micros | undefined {
    const isRoleDue = this.watch.hasNewEnd || this.#host.monotonicMicros() >= this.#nextRoleMicros;
    const wakeMicros = super.afterInput(isTick);
    if (this.#isStandby && isRoleDue) this.#lookForPromotion();
    return wakeMicros;
  }

  /** A snapshot joins the rows of a group, and would have each one several times. */
  override readTables(variant: IdVariant): Tables | string {
    return this.#isStandby ? {} : super.readTables(variant);
  }

  #lookForPromotion(): void {
    this.#nextRoleMicros = this.#host.monotonicMicros() + ROLE_INTERVAL;
    if (this.#monitor.ask('select pg_is_in_recovery()')?.results[0]?.rows[0]?.[0] !== 'f') return;
    this.watch.isPromoted = true;
    this.#host.probe.sometimes('database/promotion');
    this.#host.probe.note('is now a primary');
  }
}
