/** Node's built-in modules as seen by a simulated process. Each process gets a fresh set when it starts. */
import dgram from 'node:dgram';
import https from 'node:https';
import { isBuiltin } from 'node:module';
import type net from 'node:net';
import url from 'node:url';
import util from 'node:util';
import { createDgram } from '../bindings/dgram.ts';
import { createDns } from '../bindings/dns.ts';
import { createDomainModule } from '../bindings/domain.ts';
import { createHttp } from '../bindings/http.ts';
import { createHttp2 } from '../bindings/http2/http2.ts';
import { createHttps } from '../bindings/https.ts';
import { linuxModule } from '../bindings/linux-modules.ts';
import { createNet } from '../bindings/net.ts';
import { createTls } from '../bindings/tls.ts';
import { createChildProcess } from '../children/child-process-module.ts';
import { createCluster } from '../children/cluster.ts';
import { imitateMembers } from '../confinement/imitate.ts';
import {
  builtinName,
  copyModule,
  denyMembers,
  MODULE_ALIASES,
  MODULES,
  passModule,
  realModule,
} from '../confinement/modules.ts';
import { checkType } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { ERROR_LOOKUPS } from '../errors/system-error.ts';
import { getCallSites } from '../globals/stack-traces.ts';
import { TIMER_FUNCTIONS } from '../globals/timer-functions.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import { INSIDE, type Inside } from '../inside.ts';
import { isSharedModule } from '../isolation/shared-objects.ts';
import { memoize } from '../memoize.ts';
import { OS_CONSTANTS } from '../node-internals/linux-constants.ts';
import { createNodeSqlite } from '../sqlite/node-sqlite.ts';
import { createWorkerThreads } from '../threads/worker-threads.ts';
import { createAsyncHooks } from './async-hooks.ts';
import { createCrypto } from './crypto/crypto.ts';
import { createFs } from './fs/fs.ts';
import { createOs } from './os.ts';
import { createPerfHooks } from './perf-hooks.ts';
import { defineUndiciClasses } from './undici.ts';
import { createV8 } from './v8.ts';
import { createVm } from './vm.ts';

const INSIDE_MODULE = 'barksim/inside';
const SIMULATOR = 'barksim';
/**
 * Modules that are imported as they are, without a wrapper or copy. A program can patch them before importing them, for
 * example through `fs.promises`, and the import must return that same object.
 */
const COMPLETE_MODULES: ReadonlySet<string> = new Set([INSIDE_MODULE, 'process', 'dns/promises', 'fs/promises']);

export class BuiltinModules {
  readonly #create: Readonly<Record<string, () => object>>;
  readonly #substitute: GuestOptions['substitute'];

  constructor(guest: Guest, getModuleClass: () => object) {
    const get = (name: string): any => this.get(name);
    let simulatedNet: ReturnType<typeof createNet> | undefined;
    const net = (): ReturnType<typeof createNet> => (simulatedNet ??= createNet(guest));
    this.#substitute = guest.options.substitute;
    const getBuiltinModule = (specifier: string): unknown => {
      checkType('id', specifier, 'string');
      return isBuiltin(specifier) ? get(builtinName(specifier)!) : undefined;
    };
    denyMembers('process', Object.assign(guest.process, { getBuiltinModule, report: createReport() }));
    this.#create = {
      async_hooks: () => createAsyncHooks(guest),
      child_process: () => createChildProcess(guest),
      cluster: () => createCluster(guest),
      console: () => guest.console,
      crypto: () => createCrypto(guest),
      dgram: () => imitateMembers(createDgram(guest), dgram),
      dns: () => createDns(guest),
      'dns/promises': () => get('dns').promises,
      domain: () => createDomainModule(guest),
      fs: () => createFs(guest),
      'fs/promises': () => get('fs').promises,
      http: () => {
        const http = createHttp(guest, net());
        defineUndiciClasses(http, ['CloseEvent', 'MessageEvent', 'WebSocket'], guest);
        return http;
      },
      http2: () => createHttp2(guest),
      https: () => imitateMembers(createHttps(get('http'), get('tls')), https),
      inspector: () => ({ url: () => undefined }),
      module: getModuleClass,
      net: () => net().module,
      os: () => createOs(guest),
      perf_hooks: () => createPerfHooks(guest),
      process: () => guest.process,
      sqlite: () => createNodeSqlite(guest),
      timers: () => TIMER_FUNCTIONS,
      'timers/promises': () => TIMER_FUNCTIONS.promises,
      tls: () => createTls(get('net')),
      tty: () => createTty(get('net'), guest),
      url: createUrl,
      util: () => createUtil(guest),
      v8: createV8,
      vm: createVm,
      worker_threads: () => createWorkerThreads(guest),
      // This works even if barksim isn't installed in the program's project.
      [INSIDE_MODULE]: () => (guest.process as { [INSIDE]?: Inside })[INSIDE]!,
    };
  }

  /** Returns the name of the built-in or barksim-provided module for a specifier, or undefined for a regular file. */
  nameOf(specifier: string): string | undefined {
    const isOwn = [INSIDE_MODULE, SIMULATOR].includes(specifier) || this.#substitute?.(specifier) !== undefined;
    return isOwn ? specifier : builtinName(specifier);
  }

  /** Whether Node's own module has this export. Always true for modules that don't come from Node.js. */
  mayHave(specifier: string, name: string): boolean {
    const builtin = builtinName(specifier);
    return builtin === undefined || this.#substitute?.(builtin) !== undefined || name in realModule(builtin);
  }

  /** Returns a built-in module, loading it on first use. `name` must not have the `node:` prefix. */
  readonly get = memoize((name: string): unknown => this.#load(name));

  #load(name: string): unknown {
    const substitute = this.#substitute?.(name);
    if (substitute !== undefined) return substitute;
    if (COMPLETE_MODULES.has(name)) return this.#create[name]!();
    if (name === SIMULATOR) return notSimulated(`'${SIMULATOR}'`, `import from '${INSIDE_MODULE}' instead`)();
    if (!isBuiltin(`node:${name}`))
      throw Object.assign(new Error(`No such built-in module: node:${name}`), { code: 'ERR_UNKNOWN_BUILTIN_MODULE' });
    if (Object.hasOwn(MODULE_ALIASES, name)) return this.get(MODULE_ALIASES[name]!);
    if (!Object.hasOwn(MODULES, name)) return notSimulated(`node:${name}`)();
    const simulated = this.#create[name]?.();
    if (MODULES[name]!.passed === undefined) return denyMembers(name, simulated ?? {});
    if (simulated !== undefined) return denyMembers(name, imitateMembers(simulated, realModule(name)));
    if (!isSharedModule(name)) return denyMembers(name, copyModule(realModule(name) as object));
    return passModule(name, linuxModule(name));
  }
}

function createReport(): object {
  return {
    // Packages use this report to detect the C library.
    getReport: () => ({
      header: { platform: 'linux', arch: 'x64', nodejsVersion: process.version, glibcVersionRuntime: '2.36' },
      sharedObjects: [],
      libuv: [],
      workers: [],
    }),
    writeReport: notSimulated('process.report.writeReport'),
  };
}

/** Creates a `node:url` that uses POSIX paths on every platform. */
function createUrl(): object {
  const names = ['fileURLToPath', 'fileURLToPathBuffer', 'pathToFileURL'];
  const forPosix = (name: string) => (given: unknown, options?: object) =>
    Reflect.get(url, name)(given, { windows: false, ...options });
  return copyModule(url, Object.fromEntries(names.map((name) => [name, forPosix(name)])));
}

/** Creates a `node:util` that doesn't read the real process's arguments, terminal or paths. */
function createUtil(guest: Guest): object {
  const { process } = guest;
  return copyModule(util, {
    ...ERROR_LOOKUPS,
    convertProcessSignalToExitCode: toExitCode,
    getCallSites,
    parseArgs: (config?: util.ParseArgsConfig) =>
      util.parseArgs({ ...config, args: config?.args ?? process.argv.slice(2) }),
    styleText: (format: unknown, text: string, options?: { validateStream?: boolean }) =>
      options?.validateStream === false ? Reflect.apply(util.styleText, util, [format, text, options]) : text,
  });
}

function toExitCode(signal: NodeJS.Signals): number {
  const number = OS_CONSTANTS.signals[signal];
  return number === undefined ? util.convertProcessSignalToExitCode(signal) : 128 + number;
}

/** Creates `node:tty`. A simulated process is never attached to a terminal. */
function createTty({ Socket }: typeof net, { process }: Guest): object {
  class Terminal extends Socket {
    constructor() {
      super();
      notSimulated('terminal access')();
    }

    // Color libraries call these two methods on the prototype.
    getColorDepth(env: object = process.env): number {
      return linuxModule('internal/tty').getColorDepth(env);
    }

    hasColors(count: number | object = 16, env: object = process.env): boolean {
      const { hasColors } = linuxModule('internal/tty');
      return typeof count === 'object' ? hasColors(count) : hasColors(count, env);
    }
  }
  return { isatty: () => false, ReadStream: Terminal, WriteStream: Terminal };
}
