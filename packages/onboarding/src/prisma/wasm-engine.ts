/**
 * `barksim/prisma` is a preload module that swaps the native engine in Prisma 4 to 6 for Prisma's WebAssembly engine
 * and a driver adapter. The native engine can't be simulated because it uses its own sockets and threads. This module
 * also works outside a simulation.
 */
import childProcess, { type ExecOptions } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { promisify } from 'node:util';
import { DRIVERS, ENGINE_ALIAS, readDatasource } from './engine-packages.ts';

/** TypeScript declares this global only in its DOM library. */
declare const WebAssembly: any;

/** The settings that Prisma Client passes to its query engine. */
interface EngineOptions {
  readonly datamodel: string;
  readonly datasourceOverrides: Readonly<Record<string, string>>;
  /** The folder that contains the schema. */
  readonly configDir: string;
}

/** Maps each engine method to the index of its request id argument, which clients before version 6.1 omit. */
const METHODS = {
  connect: 1,
  disconnect: 1,
  query: 3,
  startTransaction: 2,
  commitTransaction: 2,
  rollbackTransaction: 2,
  trace: 0,
};
/** The native engine's pool defaults on a two-core machine. Timeouts are in seconds, and 0 means no limit. */
const POOL = { connection_limit: 5, pool_timeout: 10, socket_timeout: 0 };

// Remember the starting directory, because a script may `cd` into another workspace package.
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

/** Whether a driver adapter is a factory that accepts settings (Prisma 6.6 and later) rather than a client wrapper. */
function isFactory(Adapter: any): boolean {
  return 'connect' in Adapter.prototype;
}

/** Closes a connection when a query times out. Otherwise, pg would hand its open transaction to the next request. */
function closeAfterTimeout(client: any): void {
  const query = client.query.bind(client);
  client.query = (...args: unknown[]) =>
    query(...args)?.catch((error: Error) => {
      if (error.message === 'Query read timeout') void client.end();
      throw error;
    });
}

/** For each dialect, a function that takes the adapter package's exports and returns a connected adapter. */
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
    // Match the native engine, which never crashes the process when a connection breaks.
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

/** Starts the WebAssembly engine. `given` is the client's own adapter, if it has one. */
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

/** Returns a replacement for the native engine's exports. */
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

/** Fakes the `ldconfig` call that the client uses to detect OpenSSL, since that program can't run in a simulation. */
function fakeOpenSslLookup(): void {
  const { exec } = childProcess;
  const run = (command: string, options?: ExecOptions): Promise<unknown> =>
    /^ldconfig -p .*libssl/.test(command)
      ? Promise.resolve({ stdout: 'libssl.so.3' })
      : promisify(exec)(command, options);
  childProcess.exec = Object.assign(exec.bind(childProcess), { [promisify.custom]: run });
}

const found = findManifest(ENGINE_ALIAS) ?? findManifest('@prisma/client');
if (found !== undefined) {
  // `prisma generate` copies the engine library into the client, so point it to a harmless existing file.
  const library = path.join(found, '../README.md');
  // Prisma 4 defaults to the GraphQL protocol, which the WebAssembly engine doesn't support.
  Object.assign(process.env, { PRISMA_QUERY_ENGINE_LIBRARY: library, PRISMA_ENGINE_PROTOCOL: 'json' });
  fakeOpenSslLookup();
  const { dlopen } = process;
  process.dlopen = (module, file, ...rest) =>
    file === library ? void Object.assign(module, { exports: createLibrary(found) }) : dlopen(module, file, ...rest);
}
