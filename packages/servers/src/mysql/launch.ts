/** How to find and launch MariaDB or MySQL. */
import fs from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { installCommand, type Installation, type Product } from '../supervised/installation.ts';
import type { Launch } from '../supervised/launch.ts';
import { DEFAULTS, type MysqlOptions } from './options.ts';

type Settings = NonNullable<MysqlOptions['settings']>;

/** Major versions from 10 up are MariaDB, and lower ones are MySQL. */
const FIRST_MARIADB_VERSION = 10;

export const MYSQL: Product = {
  name: 'MySQL or MariaDB',
  programs: ['mariadbd', 'mysqld'],
  variable: 'BARKSIM_MYSQL',
  packages: { apt: 'mariadb-server-core mariadb-client-core', dnf: 'mariadb-server', conda: 'mysql' },
  versions: [8, 9, 10, 11],
  foldersOf: () => ['/usr/sbin', '/usr/libexec', '/usr/local/mysql/bin'],
  readVersion(output) {
    const version = / Ver (\d+\.\d+\.\d+)/.exec(output)?.[1];
    return version && `${output.includes('MariaDB') ? 'MariaDB' : 'MySQL'} ${version}`;
  },
};

/** Settings that users can't change, because the simulation depends on them. */
const FIXED: Settings = {
  datadir: '/data',
  socket: '/tmp/mysql.sock',
  pid_file: '/tmp/mysql.pid',
  bind_address: '0.0.0.0',
  skip_name_resolve: true,
  innodb_use_native_aio: false,
  // The InnoDB status report is our only up-to-date source of lock waits.
  innodb_status_output_locks: true,
  // Keep this off, or we couldn't tell from a lock timeout error whether the transaction was rolled back.
  innodb_rollback_on_timeout: false,
};
export const FIXED_SETTINGS = [...Object.keys(FIXED), 'port'];

/** Defaults that speed up startup and keep the server idle between queries. */
const TUNING: Settings = {
  character_set_server: 'utf8mb4',
  // This is MySQL's default. Without the binary log, other sessions see a commit before it is synced.
  log_bin: 'binlog',
  sync_binlog: 1,
  binlog_format: 'ROW',
  log_bin_trust_function_creators: true,
  performance_schema: false,
  key_buffer_size: '64K',
  innodb_flush_method: 'fsync',
  innodb_log_buffer_size: '2M',
  innodb_buffer_pool_dump_at_shutdown: false,
  innodb_buffer_pool_load_at_startup: false,
  innodb_stats_persistent: false,
  innodb_purge_threads: 1,
  innodb_read_io_threads: 1,
  innodb_write_io_threads: 2,
  // Spinning is pointless when only one thread runs at a time, but 0 would make MariaDB spin forever.
  innodb_sync_spin_loops: 1,
};

const MARIADB_TUNING: Settings = {
  ssl: false,
  aria_pagecache_buffer_size: '1M',
  innodb_temp_data_file_path: 'ibtmp1:3M:autoextend',
};

const MYSQL_TUNING: Settings = {
  tls_version: '',
  mysqlx: 'OFF',
  innodb_log_writer_threads: false,
  // As in MariaDB, don't flush dirty pages until the redo log runs out of space.
  innodb_idle_flush_pct: 0,
  innodb_max_dirty_pages_pct_lwm: 0,
};

/** Returns settings that keep the data files small, since every run restores them. Initialization uses them too. */
export function fileSettingsOf(installation: Installation): Settings {
  return {
    innodb_buffer_pool_size: '16M',
    innodb_data_file_path: 'ibdata1:5M:autoextend',
    innodb_autoextend_increment: 1,
    ...(isMariaDb(installation)
      ? { innodb_log_file_size: '4M', innodb_undo_tablespaces: 0 }
      : { innodb_redo_log_capacity: '8M', innodb_doublewrite_pages: 4 }),
  };
}

/** Picks MySQL or MariaDB based on the major version, so that errors suggest installing the right one. */
export function productOf(version: number | undefined): Product {
  if (version === undefined) return MYSQL;
  const { conda, ...mariaDbPackages } = MYSQL.packages;
  return version < FIRST_MARIADB_VERSION
    ? { ...MYSQL, name: 'MySQL', packages: { conda: conda! } }
    : { ...MYSQL, name: 'MariaDB', packages: mariaDbPackages };
}

export function isMariaDb({ major }: Installation): boolean {
  return major >= FIRST_MARIADB_VERSION;
}

/** Returns the path of a tool that ships with the server. Throws ScenarioError if it is missing. */
export function toolOf({ name, major, binary }: Installation, tool: string): string {
  const files = ['bin', 'scripts'].map((folder) => path.join(fs.realpathSync(binary), '../..', folder, tool));
  const found = files.find((file) => fs.existsSync(file));
  if (found !== undefined) return found;
  throw new ScenarioError(
    `${name} is installed without ${files[0]}. Install it: ${installCommand(productOf(major).packages)}`,
  );
}

/** Converts settings to command-line arguments. `--no-defaults` keeps this machine's `my.cnf` from being read. */
export function argumentsOf(settings: Settings): string[] {
  const spell = (value: Settings[string]): string => String(typeof value === 'boolean' ? Number(value) : value);
  return ['--no-defaults', ...Object.entries(settings).map(([name, value]) => `--${name}=${spell(value)}`)];
}

export function launchOf(installation: Installation, { settings, port = DEFAULTS.port }: MysqlOptions = {}): Launch {
  const defaults = { ...TUNING, ...(isMariaDb(installation) ? MARIADB_TUNING : MYSQL_TUNING) };
  return {
    installation,
    args: argumentsOf({ ...fileSettingsOf(installation), ...defaults, ...settings, ...FIXED, port }),
    port,
  };
}
