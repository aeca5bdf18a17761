/**
 * `barksim init` preloads this module into a simulated service. It reports what the service reads, calls and serves, as
 * coverage. `src/init/dry-run.ts` has the types of the reports.
 */
const channels = require('node:diagnostics_channel');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const { sometimes } = require('barksim/inside');

/** The time between `listen` and the first request. */
const SETTLE_MILLIS = 5_000;
const REPLY_MILLIS = 500;
const MAX_ROUTES = 30;
const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];
/** Packages that read variables in the name of the program. */
const SETTINGS_PACKAGES = ['@nestjs/config', 'config', 'convict', 'env-var', 'envalid', 'valibot', 'zod'];
const POSTGRES_TLS_REQUEST = '\0\0\0\x08\x04\xd2\x16\x2f';
const MYSQL_CONNECT_WITH_DB = 8;

const routes = new Set();
const mountPaths = new WeakMap();
let isListening = false;

function report(kind, value) {
  sometimes(`observed ${JSON.stringify([kind, value])}`);
}

/** Returns the package of each caller, the nearest first. The program itself is `''`. */
function callers() {
  const frames = String(new Error().stack).split('\n').slice(1);
  return frames
    .filter((frame) => frame.includes('/') && !frame.includes(__filename) && !frame.includes('node:'))
    .map((frame) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(frame)?.[1] ?? '');
}

/** Calls `watch` before each call of a method. */
function before(owner, method, watch) {
  const original = owner[method];
  owner[method] = function (...args) {
    watch(this, ...args);
    return original.apply(this, args);
  };
}

/** A framework may replace `process.env` with a copy. */
function watchVariables() {
  let watched = withWatchedReads(process.env);
  Object.defineProperty(process, 'env', {
    get: () => watched,
    set(env) {
      watched = withWatchedReads(env);
    },
  });
}

function withWatchedReads(variables) {
  return new Proxy(variables, {
    set: (env, name, value) => Reflect.set(env, name, value),
    get(env, name) {
      // barksim reads TZ from outside of the process.
      if (typeof name === 'string' && name !== 'TZ' && !env[name]) {
        const packages = callers();
        if (packages[0] === '' || packages.slice(0, 4).some((each) => SETTINGS_PACKAGES.includes(each)))
          report('unset', name);
      }
      return env[name];
    },
  });
}

function watchConnection(socket, ...args) {
  const [first, second] = args.flat();
  const { host, port } =
    typeof first === 'object' ? first : { port: first, host: typeof second === 'string' && second };
  if (!(Number(port) > 0)) return;
  const address = { host: host || 'localhost', port: Number(port) };
  report('connections', { ...address, packages: [...new Set(callers())] });
  // `connect` resets the method `write`.
  socket.prependOnceListener('connect', () => watchDatabase(socket, address));
}

function watchDatabase(socket, address) {
  before(socket, 'write', (_socket, data) => {
    const text = Buffer.from(data).toString('latin1');
    if (isListening && /create table/i.test(text)) report('lateTables', address);
    if (text === POSTGRES_TLS_REQUEST) report('tlsRequests', address);
    const login = readPostgresLogin(text) ?? readMysqlLogin(text) ?? readMongoLogin(text);
    if (login !== undefined) report('logins', { ...address, ...login });
  });
}

function readPostgresLogin(text) {
  if (text.slice(4, 7) !== '\0\x03\0' || text[0] !== '\0' || text[8] === '\0') return undefined;
  const words = text.slice(8).split('\0');
  const valueOf = (name) => words.find((_word, at) => at % 2 === 1 && words[at - 1] === name);
  return { user: valueOf('user'), database: valueOf('database') ?? valueOf('user') };
}

/** Packet 1 has flags and a filler, and then the user, a hash with its length, and the database. */
function readMysqlLogin(text) {
  if (text[3] !== '\x01' || text.slice(13, 32) !== '\0'.repeat(19)) return undefined;
  const hashAt = text.indexOf('\0', 36) + 1;
  const [database] = text.slice(hashAt + 1 + text.charCodeAt(hashAt)).split('\0');
  const hasDatabase = (text.charCodeAt(4) & MYSQL_CONNECT_WITH_DB) !== 0 && database !== '';
  return { user: text.slice(36, hashAt - 1), database: hasDatabase ? database : undefined };
}

/** Each command names its database in a field. */
function readMongoLogin(text) {
  const [database] = text.split('\x02$db\0')[1]?.slice(4).split('\0') ?? [];
  return database && { database: database === 'admin' ? undefined : database };
}

/** The error of better-sqlite3 does not name the folder that it misses. */
function watchFolders() {
  const { existsSync } = fs;
  before(fs, 'existsSync', (_fs, folder) => {
    const isMissing = !existsSync(folder) && !String(folder).includes('node_modules');
    if (isMissing && callers()[0] === 'better-sqlite3') report('missingFiles', folder);
  });
}

/** A service often ignores that a file is missing, and fails later. */
function watchFile(_fs, file) {
  if (typeof file !== 'number' && !fs.existsSync(file) && callers()[0] === '') report('missingFiles', String(file));
}

/** Express 5 does not keep the path at which a router is mounted. A layer may have a wrapper of the router. */
function watchExpress() {
  try {
    const { Router } = require('express');
    const owner = Router.use ? Router : Router.prototype;
    const { use } = owner;
    owner.use = function (...args) {
      const { length } = this.stack;
      const result = use.apply(this, args);
      const [path] = args.flat();
      if (typeof path === 'string') for (const layer of this.stack.slice(length)) mountPaths.set(layer, path);
      return result;
    };
  } catch {
    // The project does not depend on Express.
  }
}

function addRoute(methods, path) {
  const plain = path.replaceAll(/\/+/g, '/').replace(/(?<=.)\/$/, '');
  for (const method of METHODS)
    if (methods.some((each) => each.toUpperCase() === method)) routes.add(`${method} ${plain}`);
}

function addExpressRoutes(router, prefix) {
  for (const layer of router?.stack ?? []) {
    const { route, handle } = layer;
    // A route for all methods is a middleware.
    const methods = Object.keys(route?.methods ?? {});
    if (route === undefined) addExpressRoutes(handle, prefix + (mountPaths.get(layer) ?? ''));
    else if (typeof route.path === 'string' && !methods.includes('trace')) addRoute(methods, `${prefix}/${route.path}`);
  }
}

/** Resolves with 0 if there is no complete response. */
function statusOf(port, route) {
  const [method, path] = route.split(' ');
  const headers = method === 'GET' ? {} : { 'content-type': 'application/json', 'content-length': 2 };
  return new Promise((resolve) => {
    const request = http.request({
      port,
      method,
      path,
      headers,
      agent: false,
      signal: AbortSignal.timeout(REPLY_MILLIS),
    });
    request.on('response', (response) =>
      response.resume().on('close', () => resolve(response.complete ? response.statusCode : 0)),
    );
    request.on('error', () => resolve(0)).end(method === 'GET' ? undefined : '{}');
  });
}

async function tryRoutes(server) {
  const port = server.address()?.port;
  if (port === undefined) return;
  for (const app of server.listeners('request')) addExpressRoutes(app.lazyrouter ? app._router : app.router, '');
  for (const route of routes) report('routes', route);
  report('ports', port);
  // The service has loaded its own env files by now. It may read these only after a login, which needs a recording.
  for (const name of require('./essential-variables.json')) if (!process.env[name]) report('unset', name);
  const plain = [...routes].filter((route) => /^\w+ [\w/.-]+$/.test(route)).slice(0, MAX_ROUTES);
  for (const route of plain.length > 0 ? plain : ['GET /', 'GET /health']) {
    report('requests', route);
    report('responses', { route, port, status: await statusOf(port, route) });
  }
}

watchVariables();
before(fs, 'readFileSync', watchFile);
before(fs.promises, 'readFile', watchFile);
watchFolders();
before(net.Socket.prototype, 'connect', watchConnection);
if ('BARKSIM_ROUTES' in process.env) {
  for (const route of JSON.parse(process.env.BARKSIM_ROUTES)) routes.add(route);
  watchExpress();
  channels.subscribe('fastify.initialization', ({ fastify }) =>
    fastify.addHook('onRoute', ({ method, url }) => addRoute([method].flat(), url)),
  );
  before(http.Server.prototype, 'listen', (server) => {
    isListening = true;
    setTimeout(() => void tryRoutes(server), SETTLE_MILLIS).unref();
  });
}
