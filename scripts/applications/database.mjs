// @ts-check
/** Runs a control's database: the same server as in the simulation, but as an ordinary process on a TCP port. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { DATABASE_PORT, databaseOf } from '../../applications/case.mjs';
// oxlint-disable eslint/no-restricted-imports -- the control must find the same servers as barksim
import { MONGO } from '../../packages/servers/dist/mongo/launch.js';
import { MYSQL } from '../../packages/servers/dist/mysql/launch.js';
import { POSTGRES } from '../../packages/servers/dist/postgres/launch.js';
import { findInstallation } from '../../packages/servers/dist/supervised/installation.js';
import { createServerDirectory, SERVER_USER } from '../../packages/servers/dist/supervised/server-directory.js';
import { REDIS } from '../../packages/servers/dist/redis/launch.js';
// oxlint-enable eslint/no-restricted-imports
import { APPLICATIONS, run } from './folders.mjs';

/** @import { Case } from '../../applications/case.mjs' */

const LOOPBACK = '127.0.0.1';
const READY = /ready to accept connections|ready for connections|waiting for connections/i;

/**
 * @typedef {object} Server
 * @property {typeof POSTGRES} product
 * @property {(cwd: string) => import('node:child_process').ChildProcessWithoutNullStreams} start
 * @property {NodeJS.Signals} stopSignal
 * @property {(url: string) => Promise<void>} [prepare] runs before the migration
 * @property {(url: string, sql: string) => Promise<void>} [runSql]
 */

/** @type {Record<NonNullable<ReturnType<typeof databaseOf>>['kind'], Server>} */
const SERVERS = {
  postgres: { product: POSTGRES, start: startPostgres, stopSignal: 'SIGINT', runSql: runInPostgres },
  mysql: {
    product: MYSQL,
    start: startMysql,
    stopSignal: 'SIGKILL',
    prepare: (url) => runInMysql(new URL('/', url).href, 'create database test'),
    runSql: runInMysql,
  },
  mongo: { product: MONGO, start: startMongo, stopSignal: 'SIGKILL', prepare: initiateReplicaSet },
  redis: { product: REDIS, start: startRedis, stopSignal: 'SIGINT' },
};

const requireClient = createRequire(path.join(APPLICATIONS, 'package.json'));

/**
 * Returns a name such as `PostgreSQL 16.4`, or undefined if the case has no database.
 *
 * @param {Case} each
 */
export function nameServer(each) {
  const database = databaseOf(each);
  return database && findInstallation(SERVERS[database.kind].product, {}).name;
}

/** @param {string} name a program that ships with PostgreSQL */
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
function startMysql(cwd) {
  const { name, binary } = findInstallation(MYSQL, {});
  const options = { ...SERVER_USER, cwd };
  const args = ['--no-defaults', `--datadir=${cwd}/data`];
  const isMaria = name.startsWith('MariaDB');
  const [installer, ...flags] = isMaria
    ? [path.join(binary, '../../bin/mariadb-install-db'), '--auth-root-authentication-method=normal', '--skip-test-db']
    : [binary, '--initialize-insecure'];
  execFileSync(installer, [...args, ...flags], { ...options, stdio: 'pipe' });
  const addresses = [`--bind-address=${LOOPBACK}`, `--port=${DATABASE_PORT}`, `--socket=${cwd}/socket`];
  return spawn(binary, [...args, ...addresses, ...(isMaria ? [] : ['--mysqlx=off'])], options);
}

/** @param {string} cwd */
function startMongo(cwd) {
  const args = ['--dbpath', '.', '--replSet', 'rs0', '--bind_ip', LOOPBACK, '--port', DATABASE_PORT, '--nounixsocket'];
  return spawn(findInstallation(MONGO, {}).binary, args, { ...SERVER_USER, cwd });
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
    for (const stream of [server.stdout, server.stderr]) {
      stream.on('data', (chunk) => {
        output += chunk;
        if (READY.test(output)) resolve(undefined);
      });
    }
    server.on('close', () => reject(new Error(`${output}\nThe control's database exited before it was ready.`)));
  });
}

/**
 * @param {string} url
 * @param {string} sql
 */
function runInPostgres(url, sql) {
  return run([postgresTool('psql'), '--no-psqlrc', `--command=${sql}`, url], APPLICATIONS);
}

/**
 * @param {string} uri
 * @param {string} sql
 */
async function runInMysql(uri, sql) {
  const connection = await requireClient('mysql2/promise').createConnection({ uri, multipleStatements: true });
  await connection.query(sql).finally(() => connection.end());
}

/** @param {string} url */
async function initiateReplicaSet(url) {
  const client = await requireClient('mongodb').MongoClient.connect(url, { directConnection: true });
  const admin = client.db('admin');
  await admin.command({ replSetInitiate: {} }).finally(() => client.close());
}

/**
 * @param {NonNullable<ReturnType<typeof databaseOf>>} database
 * @param {string} folder
 */
async function createSchema({ kind, url, options: { migrate, sql = [] } }, folder) {
  const { prepare, runSql } = SERVERS[kind];
  const localUrl = url.replace(`db:${DATABASE_PORT}`, `${LOOPBACK}:${DATABASE_PORT}`);
  await prepare?.(localUrl);
  if (migrate !== undefined) await run(['sh', '-c', migrate.command], folder, { DATABASE_URL: localUrl });
  for (const file of sql) await runSql?.(localUrl, fs.readFileSync(path.join(folder, file), 'utf8'));
}

/**
 * Keeps the case's database running during `work`, if the case has one.
 *
 * @template T
 * @param {Case} each
 * @param {string} folder
 * @param {() => Promise<T>} work
 */
export async function withDatabase(each, folder, work) {
  const database = databaseOf(each);
  if (database === undefined) return work();
  const { start, stopSignal } = SERVERS[database.kind];
  const directory = createServerDirectory();
  const server = start(directory);
  const closed = once(server, 'close');
  const stop = () => server.kill(stopSignal);
  process.on('exit', stop);
  try {
    await untilReady(server);
    await createSchema(database, folder);
    return await work();
  } finally {
    process.off('exit', stop);
    stop();
    await closed;
    fs.rmSync(directory, { recursive: true });
  }
}
