/**
 * `barksim/prisma`: a module to preload, in a simulation or outside of one. The native engine of Prisma 4 to 6 has sockets and
 * threads of its own. This gives the client Prisma's engine in WebAssembly instead, with Prisma's adapter for the database.
 */
import childProcess, { type ExecOptions } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { promisify } from 'node:util';
import { DRIVERS, ENGINE_ALIAS, readDatasource } from './engine-packages.ts';

/** Only the types of the DOM have it. */
declare const WebAssembly: any;

/** The settings that the client passes to its engine. */
interface EngineOptions {
  readonly datamodel: string;
  readonly datasourceOverrides: Readonly<Record<string, string>>;
  /** The folder of the schema. */
  readonly configDir: string;
}

/** The methods of an engine, with the position of the request id that clients before version 6.1 leave out. */
const METHODS = {
  connect: 1,
  disconnect: 1,
  query: 3,
  startTransaction: 2,
  commitTransaction: 2,
  rollbackTransaction: 2,
  trace: 0,
};
/** The defaults of the native engine on two cores. Times are in seconds, and 0 is no limit. */
const POOL = { connection_limit: 5, pool_timeout: 10, socket_timeout: 0 };

// A script may change to another package of the workspace.
const load = createRequire(path.join((process.env['BARKSIM_PRISMA_PACKAGE'] ??= process.cwd()), 'package.json'));
const engines = new Map<string, any>();

function findManifest(name: string): string | undefined {
  try {
    return load.resolve(`${name}/package.json`);
  } catch {
    return undefined;
  }
}

function loadEngine(manifest: string, dialect: string): any {
  if (engines.has(dialect)) return engines.get(dialect);
  const stem = path.join(manifest, `../runtime/query_engine_bg.${dialect}`);
  const bindings = load(`${stem}.js`);
  const bytes = fs.existsSync(`${stem}.wasm`)
    ? fs.readFileSync(`${stem}.wasm`)
    : Buffer.from(load(`${stem}.wasm-base64.js`).wasm.replace(/^data:.*?,/, ''), 'base64');
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes), { './query_engine_bg.js': bindings });
  bindings['__wbg_set_wasm'](exports);
  exports['__wbindgen_start']?.();
  engines.set(dialect, bindings.QueryEngine);
  return bindings.QueryEngine;
}

function poolSetting(url: URL, name: keyof typeof POOL): number {
  return Number(url.searchParams.get(name) ?? POOL[name]);
}

/** Since version 6.6, an adapter is a factory that takes settings. Before, it takes a client. */
function isFactory(Adapter: any): boolean {
  return 'connect' in Adapter.prototype;
}

/** pg keeps the connection, so the pool would hand its open transaction to the next request. */
function closeAfterTimeout(client: any): void {
  const query = client.query.bind(client);
  client.query = (...args: unknown[]) =>
    query(...args)?.catch((error: Error) => {
      if (error.message === 'Query read timeout') void client.end();
      throw error;
    });
}

/** By dialect. Each gets the exports of the adapter, and returns a connected one. */
const CONNECT: Readonly<Record<string, (exports: any, url: string, options: EngineOptions) => Promise<any>>> = {
  async postgresql({ PrismaPg }, connectionString) {
    const url = new URL(connectionString);
    const schema = url.searchParams.get('schema') ?? 'public';
    const settings = {
      connectionString,
      max: poolSetting(url, 'connection_limit'),
      connectionTimeoutMillis: poolSetting(url, 'pool_timeout') * 1_000,
      query_timeout: poolSetting(url, 'socket_timeout') * 1_000,
      allowExitOnIdle: true,
      ...(schema !== 'public' && { options: `-c search_path="${schema}"` }),
    };
    const adapter = isFactory(PrismaPg)
      ? await new PrismaPg(settings, { schema }).connect()
      : new PrismaPg(new (load('pg').Pool)(settings), { schema });
    // The native engine never ends the process for a broken connection.
    adapter.client.on('error', () => {}).on('connect', (client: any) => client.on('error', () => {}));
    if (settings.query_timeout > 0) adapter.client.on('connect', closeAfterTimeout);
    return adapter;
  },
  mysql({ PrismaMariaDb }, address) {
    const url = new URL(address);
    const [user, password, database] = [url.username, url.password, url.pathname.slice(1)].map(decodeURIComponent);
    const pool = {
      connectionLimit: poolSetting(url, 'connection_limit'),
      socketTimeout: poolSetting(url, 'socket_timeout') * 1_000,
      acquireTimeout: poolSetting(url, 'pool_timeout') * 1_000,
    };
    const server = { host: url.hostname, port: Number(url.port || 3306), allowPublicKeyRetrieval: true };
    return new PrismaMariaDb({ ...server, ...pool, user, password, database }, { database }).connect();
  },
  async sqlite({ PrismaLibSQL }, address, { configDir }) {
    const settings = { url: `file:${path.resolve(configDir, address.replaceAll(/^file:|\?.*/g, ''))}` };
    if (isFactory(PrismaLibSQL)) return new PrismaLibSQL(settings).connect();
    return new PrismaLibSQL(load('@libsql/client').createClient(settings));
  },
};

/** `given` is the adapter of a client that has one. */
async function startEngine(manifest: string, options: EngineOptions, log: unknown, given: unknown): Promise<any> {
  const { name, provider, url, variable } = readDatasource(options.datamodel)!;
  const driver = DRIVERS[provider];
  if (driver === undefined) throw new Error(`barksim/prisma: expected PostgreSQL, MySQL or SQLite, not ${provider}`);
  const Engine = loadEngine(manifest, driver.dialect);
  const create = (adapter: unknown): any => new Engine({ enableTracing: false, ...options }, log, adapter);
  if (given) return { engine: create(given) };
  const address = options.datasourceOverrides[name] ?? url ?? process.env[variable!];
  if (!address) throw new Error(`Environment variable not found: ${variable}`);
  const adapter = await CONNECT[driver.dialect]!(load(driver.adapter), address, options);
  const { bindAdapter } = createRequire(load.resolve(driver.adapter))('@prisma/driver-adapter-utils');
  return { engine: create(bindAdapter(adapter)), close: () => adapter.dispose?.() };
}

/** Returns the exports of the native engine. */
function createLibrary(manifest: string): object {
  function QueryEngine(options: EngineOptions, log: unknown, adapter: unknown): object {
    let starting: Promise<any> | undefined;
    const methods = Object.entries(METHODS).map(([name, idPosition]) => {
      const call = async (...args: unknown[]): Promise<unknown> => {
        const { engine, close } = await (starting ??= startEngine(manifest, options, log, adapter));
        args[idPosition] ??= '1';
        const result = await engine[name](...args);
        if (name !== 'disconnect') return result;
        starting = undefined;
        return close?.();
      };
      return [name, call];
    });
    return Object.fromEntries(methods);
  }
  return { QueryEngine, version: () => ({ commit: 'unknown', version: load(manifest).version }) };
}

/** The client chooses its native engine by the installed OpenSSL, for which it asks the shell. A simulation has none. */
function answerSearchForOpenSsl(): void {
  const { exec } = childProcess;
  const run = (command: string, options?: ExecOptions): Promise<unknown> =>
    /^ldconfig -p .*libssl/.test(command)
      ? Promise.resolve({ stdout: 'libssl.so.3' })
      : promisify(exec)(command, options);
  childProcess.exec = Object.assign(exec.bind(childProcess), { [promisify.custom]: run });
}

const found = findManifest(ENGINE_ALIAS) ?? findManifest('@prisma/client');
if (found !== undefined) {
  // `prisma generate` copies the library to the client, so it must be a file without any meaning there.
  const library = path.join(found, '../README.md');
  // Prisma 4 would speak GraphQL, which the engine in WebAssembly does not.
  Object.assign(process.env, { PRISMA_QUERY_ENGINE_LIBRARY: library, PRISMA_ENGINE_PROTOCOL: 'json' });
  answerSearchForOpenSsl();
  const { dlopen } = process;
  process.dlopen = (module, file, ...rest) =>
    file === library ? void Object.assign(module, { exports: createLibrary(found) }) : dlopen(module, file, ...rest);
}
