// @ts-check
/** The database of a control: the server that the simulation uses, but as an ordinary process on a TCP port. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { DATABASE_PORT, DATABASE_URL } from '../../applications/case.mjs';
// oxlint-disable eslint/no-restricted-imports -- the control must find the same servers as barksim
import { POSTGRES } from '../../packages/servers/dist/postgres/launch.js';
import { findInstallation } from '../../packages/servers/dist/real/installation.js';
import { createServerDirectory, SERVER_USER } from '../../packages/servers/dist/real/server-directory.js';
import { REDIS } from '../../packages/servers/dist/redis/real-redis.js';
// oxlint-enable eslint/no-restricted-imports
import { run } from './folders.mjs';

/** @import { Case, Postgres } from '../../applications/case.mjs' */

const LOOPBACK = '127.0.0.1';
const LOCAL_URL = DATABASE_URL.replace('@db:', `@${LOOPBACK}:`);

/**
 * Returns such as `PostgreSQL 16.4`, or undefined if the case has no database.
 *
 * @param {Case} each
 */
export function nameServer({ postgres, redis }) {
  return (postgres ?? redis) && findInstallation(postgres === undefined ? REDIS : POSTGRES, {}).name;
}

/** @param {string} name of a program that is installed together with PostgreSQL */
function postgresTool(name) {
  return path.join(path.dirname(fs.realpathSync(findInstallation(POSTGRES, {}).binary)), name);
}

/** @param {string} cwd */
function startPostgres(cwd) {
  const options = { ...SERVER_USER, cwd, env: { LC_ALL: 'C' } };
  execFileSync(postgresTool('initdb'), '-D data -U postgres -A trust -E UTF8 --no-sync'.split(' '), options);
  return spawn(postgresTool('postgres'), ['-D', 'data', '-F', '-h', LOOPBACK, '-p', DATABASE_PORT, '-k', cwd], options);
}

/** @param {string} cwd */
function startRedis(cwd) {
  const args = ['--bind', LOOPBACK, '--port', DATABASE_PORT, '--save', ''];
  return spawn(findInstallation(REDIS, {}).binary, args, { ...SERVER_USER, cwd });
}

/** @param {import('node:child_process').ChildProcessWithoutNullStreams} server */
function untilReady(server) {
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (chunk) => /ready to accept connections/i.test((output += chunk)) && resolve(undefined));
    server.on('close', () => reject(new Error(`${output}\nThe database of the control has ended.`)));
  });
}

/**
 * @param {Postgres} postgres
 * @param {string} folder
 */
async function createSchema({ migrate, sql }, folder) {
  if (migrate !== undefined) await run(['sh', '-c', migrate.command], folder, { DATABASE_URL: LOCAL_URL });
  const files = sql.map((file) => `--file=${file}`);
  await run([postgresTool('psql'), '--no-psqlrc', '--set=ON_ERROR_STOP=1', ...files, LOCAL_URL], folder);
}

/**
 * Returns the result of `work`. The database of the case, if any, runs meanwhile.
 *
 * @template T
 * @param {Case} each
 * @param {string} folder
 * @param {() => Promise<T>} work
 */
export async function withDatabase({ postgres, redis }, folder, work) {
  if (postgres === undefined && redis === undefined) return work();
  const directory = createServerDirectory();
  const server = postgres === undefined ? startRedis(directory) : startPostgres(directory);
  const closed = once(server, 'close');
  const stop = () => server.kill('SIGINT');
  process.on('exit', stop);
  try {
    await untilReady(server);
    if (postgres !== undefined) await createSchema(postgres, folder);
    return await work();
  } finally {
    process.off('exit', stop);
    stop();
    await closed;
    fs.rmSync(directory, { recursive: true });
  }
}
