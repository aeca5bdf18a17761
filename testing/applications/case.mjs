// @ts-check
/** A case is a service on the host `app`, and a client that asks it once a second. The right answer contains "fine". */

/** The port of the service. */
export const PORT = '47310';
/** The port of the host `db`. The control must not meet a database of the machine. */
export const DATABASE_PORT = '47313';
/** By the field of a case that asks for the database. */
export const DATABASE_URLS = {
  postgres: `postgres://postgres@db:${DATABASE_PORT}/postgres`,
  mysql: `mysql://root@db:${DATABASE_PORT}/test`,
  mongo: `mongodb://db:${DATABASE_PORT}/test`,
  redis: `redis://db:${DATABASE_PORT}`,
};

/**
 * A file, relative to the folder of the case, with options of `nodeProcess`.
 *
 * @typedef {object} Program
 * @property {string} file
 * @property {readonly string[]} [args]
 * @property {readonly string[]} [nodeOptions]
 * @property {readonly string[]} [visibleFiles]
 * @property {Readonly<Record<string, string>>} [env]
 */

/**
 * A true defect of a case, which faults may reveal. Any other violation is a false alarm.
 *
 * @typedef {object} Defect
 * @property {RegExp} violation matches `PROPERTY: SEEN`
 * @property {string} description for the page of applications
 */

/**
 * Options of `postgresServer`, `mysqlServer` or `mongoServer`.
 *
 * @typedef {object} Schema
 * @property {{ command: string, inputs: readonly string[] }} [migrate]
 * @property {readonly string[]} [sql] files
 * @property {Readonly<Record<string, string>>} always
 */

/**
 * @typedef {object} Case
 * @property {string} name also its folder in `programs/`, if it has files
 * @property {readonly string[]} [packages] for the page of applications
 * @property {string} [shows] for the page of applications
 * @property {Program} [app] the service. Default: `app.js`
 * @property {string} [sidecar] a second program on the host of the service
 * @property {Readonly<Record<string, string>>} [otherHosts] program files by host name
 * @property {Schema} [postgres] puts PostgreSQL on the host `db`
 * @property {Schema} [mysql] puts MySQL or MariaDB there
 * @property {Schema} [mongo] puts MongoDB there
 * @property {object} [redis] puts the real Redis there, with these options of `redisServer`
 * @property {Readonly<Record<string, string>>} [env] for all programs
 * @property {readonly object[]} [requests] of `shared/http-client.mjs`. Default: `GET /`
 * @property {string} [client] a program in place of that client
 * @property {readonly [string, ...string[]]} [build] a command that runs once in the folder
 * @property {readonly string[]} [controlArgs] the arguments of `node` in the control, if Node.js cannot run `app`
 * @property {readonly Defect[]} [defects]
 */

/**
 * Returns the database of a case, if it has one.
 *
 * @param {Case} each
 */
export function databaseOf(each) {
  const kinds = /** @type {(keyof typeof DATABASE_URLS)[]} */ (Object.keys(DATABASE_URLS));
  const kind = kinds.find((name) => name in each);
  return kind && { kind, url: DATABASE_URLS[kind], options: /** @type {Partial<Schema>} */ (each[kind]) };
}

/**
 * Returns the programs of a case by host name.
 *
 * @param {Case} each
 * @returns {Record<string, Program[]>}
 */
export function hostsOf({ app = { file: 'app.js' }, sidecar, otherHosts = {}, client, requests = [{}], ...each }) {
  const database = databaseOf(each);
  const env = { PORT, ...(database && { DATABASE_PORT, DATABASE_URL: database.url }), ...each.env };
  const clientEnv = { ...env, REQUESTS: JSON.stringify(requests) };
  return {
    ...Object.fromEntries(Object.entries(otherHosts).map(([host, file]) => [host, [{ file, env }]])),
    app: [{ ...app, env }, ...(sidecar === undefined ? [] : [{ file: sidecar, env }])],
    client: [{ file: client ?? '../../shared/http-client.mjs', env: clientEnv }],
  };
}
