/**
 * `barksim init` preloads this module into a simulated service to observe what it reads, calls and serves. Each
 * observation is reported as a coverage name. See `src/init/dry-run.ts` for their types.
 */
const channels = require('node:diagnostics_channel');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const { isNativeError } = require('node:util').types;
const { sometimes } = require('barksim/inside');

/** The time between `listen` and the first request. */
const SETTLE_MILLIS = 5_000;
const REPLY_MILLIS = 500;
const MAX_ROUTES = 30;
const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];
/** Packages that read environment variables on the program's behalf. */
const SETTINGS_PACKAGES = ['@nestjs/config', 'config', 'convict', 'env-var', 'envalid', 'valibot', 'zod'];
const POSTGRES_TLS_REQUEST = '\0\0\0\x08\x04\xd2\x16\x2f';
const MYSQL_CONNECT_WITH_DB = 8;

const routes = new Set();
const mountPaths = new WeakMap();
let isListening = false;

function report(kind, value) {
  sometimes(`observed ${JSON.stringify([kind, value])}`);
}

/** Returns the package name for each stack frame, innermost first. The program's own code appears as `''`. */
function callers() {
  const frames = String(new Error().stack).split('\n').slice(1);
  return frames
    .filter((frame) => frame.includes('/') && !frame.includes(__filename) && !frame.includes('node:'))
    .map((frame) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(frame)?.[1] ?? '');
}

/** Patches a method so that `watch` runs before each call. */
function before(owner, method, watch) {
  const original = owner[method];
  owner[method] = function (...args) {
    watch(this, ...args);
    return original.apply(this, args);
  };
}

/** Watches reads of `process.env`, even if a framework replaces it with a copy. */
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
      // Skip TZ, which barksim itself reads from outside the process.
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
  // Wait until the socket is connected, because `connect` resets its `write` method.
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

/** Parses a MySQL handshake response: flags, filler, the user, a length-prefixed hash, and then the database. */
function readMysqlLogin(text) {
  if (text[3] !== '\x01' || text.slice(13, 32) !== '\0'.repeat(19)) return undefined;
  const hashAt = text.indexOf('\0', 36) + 1;
  const [database] = text.slice(hashAt + 1 + text.charCodeAt(hashAt)).split('\0');
  const hasDatabase = (text.charCodeAt(4) & MYSQL_CONNECT_WITH_DB) !== 0 && database !== '';
  return { user: text.slice(36, hashAt - 1), database: hasDatabase ? database : undefined };
}

/** Reads the database name from the `$db` field that every MongoDB command carries. */
function readMongoLogin(text) {
  const [database] = text.split('\x02$db\0')[1]?.slice(4).split('\0') ?? [];
  return database && { database: database === 'admin' ? undefined : database };
}

/** Reports folders that better-sqlite3 can't find, because its own error doesn't include the path. */
function watchFolders() {
  const { existsSync } = fs;
  before(fs, 'existsSync', (_fs, folder) => {
    const isMissing = !existsSync(folder) && !String(folder).includes('node_modules');
    if (isMissing && callers()[0] === 'better-sqlite3') report('missingFiles', folder);
  });
}

/** Reports a missing file when it is read, because services often swallow the error and fail later. */
function watchFile(_fs, file) {
  if (typeof file !== 'number' && !fs.existsSync(file) && callers()[0] === '') report('missingFiles', String(file));
}

/** Records mount paths, which Express 5 discards. They are keyed by layer because a router may be wrapped. */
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
    // A route that handles TRACE was probably registered for all methods, so treat it as middleware.
    const methods = Object.keys(route?.methods ?? {});
    if (route === undefined) addExpressRoutes(handle, prefix + (mountPaths.get(layer) ?? ''));
    else if (typeof route.path === 'string' && !methods.includes('trace')) addRoute(methods, `${prefix}/${route.path}`);
  }
}

/** Requests a route and resolves with its status, or with 0 if the response doesn't complete. */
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
  // The service has loaded its env files by now. Check these directly, since it may only read them after a login.
  for (const name of require('./essential-variables.json')) if (!process.env[name]) report('unset', name);
  const plain = [...routes].filter((route) => /^\w+ [\w/.-]+$/.test(route)).slice(0, MAX_ROUTES);
  for (const route of plain.length > 0 ? plain : ['GET /', 'GET /health']) {
    report('requests', route);
    report('responses', { route, port, status: await statusOf(port, route) });
  }
}

function reportErrorCodes(...values) {
  for (const value of values) if (isNativeError(value) && value.code) report('errorCodes', String(value.code));
}

process.on('uncaughtExceptionMonitor', reportErrorCodes);
for (const method of ['error', 'log']) before(console, method, reportErrorCodes);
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
