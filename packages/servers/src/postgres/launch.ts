/** How to find and launch PostgreSQL. */
import { ContractError } from '@barksim/sim-core';
import type { Installation, Product } from '../supervised/installation.ts';
import type { Launch } from '../supervised/launch.ts';
import { DEFAULTS, type PostgresOptions } from './options.ts';

type Settings = NonNullable<PostgresOptions['settings']>;

export const POSTGRES: Product = {
  name: 'PostgreSQL',
  programs: ['postgres'],
  variable: 'BARKSIM_POSTGRES',
  packages: { apt: 'postgresql', dnf: 'postgresql-server postgresql-contrib', conda: 'postgresql' },
  versions: [15, 16, 17, 18],
  foldersOf: (version) => [`/usr/lib/postgresql/${version}/bin`, `/usr/pgsql-${version}/bin`],
  readVersion: (output) => /PostgreSQL\) \d[\w.]*/.exec(output)?.[0].replace(')', ''),
};

/** Settings that users can't change, because the simulation depends on them. */
const FIXED: Settings = {
  listen_addresses: '0.0.0.0',
  unix_socket_directories: '',
  // Commits spend virtual time in `fdatasync`. Syncs never reach the real disk.
  fsync: 'on',
  wal_sync_method: 'fdatasync',
  recovery_init_sync_method: 'syncfs',
  // Other types of shared memory would survive a crash.
  dynamic_shared_memory_type: 'mmap',
  logging_collector: 'off',
  ssl: 'off',
};

/** Settings that users can't pass, because they point to files on the host or barksim sets them elsewhere. */
const FORBIDDEN = ['port', 'data_directory', 'config_file', 'hba_file', 'ident_file', 'external_pid_file', 'io_method'];
export const FIXED_SETTINGS = [...Object.keys(FIXED), ...FORBIDDEN];

/** Defaults that speed up startup and keep the server idle between queries. */
const TUNING: Settings = {
  shared_buffers: '16MB',
  max_wal_size: '1GB',
  max_files_per_process: 100,
  max_logical_replication_workers: 0,
  max_parallel_workers_per_gather: 0,
  autovacuum: 'off',
  jit: 'off',
  huge_pages: 'off',
  bgwriter_delay: '10s',
  timezone: 'UTC',
  log_timezone: 'UTC',
};

/** Idle time before TCP keepalive checks if a client is still there. Much shorter than on typical managed databases. */
const DEFAULT_KEEP_ALIVE_SECONDS = 10;
const LINUX_KEEP_ALIVE_SECONDS = 7_200;

/** Throws ContractError if `tcp_keepalives_idle` is invalid. */
export function keepAliveMillisOf(settings: Settings = {}): number {
  const seconds = settings['tcp_keepalives_idle'] ?? DEFAULT_KEEP_ALIVE_SECONDS;
  if (Number.isInteger(seconds)) return 1_000 * (Number(seconds) || LINUX_KEEP_ALIVE_SECONDS);
  throw new ContractError('invalid setting tcp_keepalives_idle: expected a number of seconds');
}

export function launchOf(installation: Installation, { settings, port = DEFAULTS.port }: PostgresOptions = {}): Launch {
  // Only a run's initial primary waits for standbys. There are no standbys during a migration.
  const { synchronous_standby_names: _awaited, ...sharedSettings } = settings ?? {};
  const all = {
    ...TUNING,
    ...sharedSettings,
    ...FIXED,
    port,
    ...(installation.major >= 18 && { io_method: 'sync' }),
  };
  const args = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
  return { installation, args: ['-D', '.', ...args], port };
}
