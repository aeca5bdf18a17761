/** Where MariaDB or MySQL is installed, and the settings with which it runs. */
import fs from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { refuseFixedSettings } from '../supervised/fixed-settings.ts';
import { installCommand, type Installation, type Product } from '../supervised/installation.ts';
import type { Launch } from '../supervised/launch.ts';
import { DEFAULT_PORT, type MysqlOptions } from './options.ts';

type Settings = NonNullable<MysqlOptions['settings']>;

/** MariaDB counts its versions from here, and MySQL has not got here. */
const FIRST_VERSION_OF_MARIADB = 10;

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

/** The simulation depends on these. */
const FIXED: Settings = {
  datadir: '/data',
  socket: '/tmp/mysql.sock',
  pid_file: '/tmp/mysql.pid',
  bind_address: '0.0.0.0',
  skip_name_resolve: true,
  innodb_use_native_aio: false,
  // Only this report says at any moment who waits for whom.
  innodb_status_output_locks: true,
  // The error of a timeout does not say whether its transaction goes on.
  innodb_rollback_on_timeout: false,
};

/** These make a boot fast, and keep the server quiet between queries. */
const DEFAULTS: Settings = {
  character_set_server: 'utf8mb4',
  // As in MySQL by default. Without this log, other sessions see a commit before its sync.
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
  // No other thread runs meanwhile. With 0, MariaDB would spin forever.
  innodb_sync_spin_loops: 1,
};

const DEFAULTS_OF_MARIADB: Settings = {
  ssl: false,
  aria_pagecache_buffer_size: '1M',
  innodb_temp_data_file_path: 'ibtmp1:3M:autoextend',
};

const DEFAULTS_OF_MYSQL: Settings = {
  tls_version: '',
  mysqlx: 'OFF',
  innodb_log_writer_threads: false,
  // As in MariaDB, pages stay in memory until the log needs their room.
  innodb_idle_flush_pct: 0,
  innodb_max_dirty_pages_pct_lwm: 0,
};

/** Returns the settings that keep the files small, because each run restores them. They also apply to their creation. */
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

/** A version decides which of the two servers an error asks for. */
export function productOf(version: number | undefined): Product {
  if (version === undefined) return MYSQL;
  const { conda, ...ofMariaDb } = MYSQL.packages;
  return version < FIRST_VERSION_OF_MARIADB
    ? { ...MYSQL, name: 'MySQL', packages: { conda: conda! } }
    : { ...MYSQL, name: 'MariaDB', packages: ofMariaDb };
}

export function isMariaDb({ major }: Installation): boolean {
  return major >= FIRST_VERSION_OF_MARIADB;
}

/** Returns the path of a program that belongs to the server. Throws ScenarioError if it is missing. */
export function toolOf({ name, major, binary }: Installation, tool: string): string {
  const files = ['bin', 'scripts'].map((folder) => path.join(fs.realpathSync(binary), '../..', folder, tool));
  const found = files.find((file) => fs.existsSync(file));
  if (found !== undefined) return found;
  throw new ScenarioError(
    `${name} is installed without ${files[0]}. Install it: ${installCommand(productOf(major).packages)}`,
    undefined,
  );
}

/** Throws ContractError if the user may not change one of the settings. */
export function checkSettings(settings: Settings = {}): void {
  refuseFixedSettings(settings, [...Object.keys(FIXED), 'port']);
}

/** The server reads no file with settings, because those of the machine belong to its own databases. */
export function argumentsOf(settings: Settings): string[] {
  const spell = (value: Settings[string]): string => String(typeof value === 'boolean' ? Number(value) : value);
  return ['--no-defaults', ...Object.entries(settings).map(([name, value]) => `--${name}=${spell(value)}`)];
}

export function launchOf(installation: Installation, { settings, port = DEFAULT_PORT }: MysqlOptions = {}): Launch {
  const defaults = { ...DEFAULTS, ...(isMariaDb(installation) ? DEFAULTS_OF_MARIADB : DEFAULTS_OF_MYSQL) };
  return {
    installation,
    args: argumentsOf({ ...fileSettingsOf(installation), ...defaults, ...settings, ...FIXED, port }),
    port,
  };
}
