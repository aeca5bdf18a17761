// @ts-check
/** A case is a service on the `app` host and a client that calls it every second. Correct responses contain "fine". */

/** The service's port. */
export const PORT = '47310';
/** The database port. It's nonstandard, so that a control can't reach a database already running on the machine. */
export const DATABASE_PORT = '47313';
/** Keyed by the `Case` field that requests the database. */
export const DATABASE_URLS = {
  postgres: `postgres://postgres@db:${DATABASE_PORT}/postgres`,
  mysql: `mysql://root@db:${DATABASE_PORT}/test`,
  mongo: `mongodb://db:${DATABASE_PORT}/test`,
  redis: `redis://db:${DATABASE_PORT}`,
};

/**
 * A file, relative to the case's folder, and its `nodeProcess` options.
 *
 * @typedef {object} Program
 * @property {string} file
 * @property {readonly string[]} [args]
 * @property {readonly string[]} [nodeOptions]
 * @property {readonly string[]} [visibleFiles]
 * @property {Readonly<Record<string, string>>} [env]
 */

/**
 * A real defect in the application that faults may reveal. Any other violation is a false alarm.
 *
 * @typedef {object} Defect
 * @property {RegExp} violation matches `PROPERTY: SEEN`
 * @property {RegExp} [consequence] matches what follows from it, which is only expected in the same seed
 * @property {string} description for the applications page
 */

/**
 * Options for `postgresServer`, `mysqlServer` or `mongoServer`.
 *
 * @typedef {object} Schema
 * @property {{ command: string, inputs: readonly string[] }} [migrate]
 * @property {readonly string[]} [sql] files
 * @property {Readonly<Record<string, string>>} always
 */

/**
 * @typedef {object} Case
 * @property {string} name also its folder in `programs/`, if it has files
 * @property {readonly string[]} [packages] for the applications page
 * @property {string} [shows] what the case exercises, for the applications page
 * @property {Program} [app] the service. Default: `app.js`
 * @property {string} [sidecar] a second program on the service's host
 * @property {Readonly<Record<string, string>>} [otherHosts] program files by host name
 * @property {Schema} [postgres] puts PostgreSQL on the host `db`
 * @property {Schema} [mysql] puts MySQL or MariaDB there
 * @property {Schema} [mongo] puts MongoDB there
 * @property {object} [redis] puts the real Redis there, with these `redisServer` options
 * @property {Readonly<Record<string, string>>} [env] for all programs
 * @property {readonly object[]} [requests] what `shared/http-client.mjs` sends. Default: `GET /`
 * @property {string} [client] a program in place of that client
 * @property {readonly [string, ...string[]]} [build] a command that runs once in the folder
 * @property {readonly string[]} [controlArgs] the control's `node` arguments, if Node.js can't run `app` directly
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
