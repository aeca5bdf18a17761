/** The `process` object of a simulated process. */
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import path from 'node:path/posix';
import process from 'node:process';
import { Readable, Writable } from 'node:stream';
import { parseEnv } from 'node:util';
import { namesIn } from '../confinement/classification.ts';
import { INSIDE } from '../inside.ts';
import { fileError } from '../modules/system-error.ts';
import type { Guest } from './guest.ts';
import { createInside } from './inside-module.ts';
import { ProcessEnded } from './process-ended.ts';

interface WarningOptions {
  readonly type?: string;
  readonly code?: string | undefined;
}

export type GuestProcess = EventEmitter & {
  emitWarning(warning: string | Error, type?: string | WarningOptions, code?: string): void;
  cwd(): string;
  readonly argv: readonly string[];
  readonly env: Record<string, string | undefined>;
  readonly stdout: Writable;
  readonly stderr: Writable;
  exitCode: number | string | undefined;
};

export const MEMORY = { rss: 5e7, heapTotal: 3e7, heapUsed: 2e7, external: 1e6, arrayBuffers: 1e5 };

const RESOURCE_COUNTERS = namesIn(`
  userCPUTime systemCPUTime maxRSS sharedMemorySize unsharedDataSize unsharedStackSize minorPageFault majorPageFault
  swappedOut fsRead fsWrite ipcSent ipcReceived signalsCount voluntaryContextSwitches involuntaryContextSwitches`);

const SIGNAL_NUMBERS: Readonly<Record<string, number>> = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGTERM: 15 };

export function createProcess(guest: Guest): GuestProcess {
  const { env, args, file, nodeOptions = [] } = guest.options;
  const { version, versions, features } = process;
  const { pid } = guest;
  const exit = (code: number): never => {
    guest.end(code);
    throw new ProcessEnded();
  };
  const hrtime = (since?: readonly [number, number]): [number, number] => {
    const micros = guest.clock.monotonicMicros() - (since === undefined ? 0 : since[0] * 1e6 + since[1] / 1_000);
    return [Math.floor(micros / 1e6), (micros % 1e6) * 1_000];
  };
  const guestProcess = Object.assign(new EventEmitter(), {
    env: { ...env } as Record<string, string | undefined>,
    pid,
    ppid: 1,
    argv: ['/usr/bin/node', guest.project.toInside(file), ...args],
    argv0: 'node',
    execArgv: [...nodeOptions],
    debugPort: 9_229,
    sourceMapsEnabled: true,
    moduleLoadList: [],
    execPath: '/usr/bin/node',
    title: 'node',
    platform: 'linux',
    arch: 'x64',
    version,
    versions: { ...versions },
    release: { name: 'node' },
    features: Object.create(Object.prototype, Object.getOwnPropertyDescriptors(features)) as object,
    config: { variables: {} },
    [INSIDE]: createInside(guest),
    allowedNodeEnvironmentFlags: new Set(),
    exitCode: undefined as number | string | undefined,
    stdin: Readable.from([]),
    stdout: createOutput(guest, 1),
    stderr: createOutput(guest, 2),
    nextTick(callback: () => void, ...args: []) {
      guest.busyLoops.countTurn('ticks');
      process.nextTick(callback, ...args);
    },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(guest.clock.monotonicMicros()) * 1_000n }),
    uptime: () => guest.clock.uptimeMicros / 1e6,
    cwd: () => guest.workingDirectory,
    chdir(directory: string) {
      const status = fs.statSync(directory, { throwIfNoEntry: false });
      const paths = { path: guest.workingDirectory, dest: directory };
      if (status?.isDirectory() !== true) throw fileError(status === undefined ? 'ENOENT' : 'ENOTDIR', 'chdir', paths);
      guest.workingDirectory = path.resolve(directory);
    },
    loadEnvFile(name: fs.PathLike = '.env') {
      for (const [key, value] of Object.entries(parseEnv(fs.readFileSync(name, 'utf8'))))
        guestProcess.env[key] ??= value;
    },
    umask: () => 0o22,
    // Simulated programs always have source maps.
    setSourceMapsEnabled() {},
    getuid: () => 1_000,
    geteuid: () => 1_000,
    getgid: () => 1_000,
    getegid: () => 1_000,
    getgroups: () => [1_000],
    constrainedMemory: () => 0,
    availableMemory: () => 2 ** 32,
    hasUncaughtExceptionCaptureCallback: () => false,
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    _getActiveHandles: () => [],
    _getActiveRequests: () => [],
    getActiveResourcesInfo: () => [],
    cpuUsage: () => ({ user: 0, system: 0 }),
    threadCpuUsage: () => ({ user: 0, system: 0 }),
    resourceUsage: () => ({
      ...Object.fromEntries(RESOURCE_COUNTERS.map((name) => [name, 0])),
      maxRSS: Math.round(MEMORY.rss / 1_024),
    }),
    ref: (target: any) => void (target?.[Symbol.for('nodejs.ref')] ?? target?.ref)?.call(target),
    unref: (target: any) => void (target?.[Symbol.for('nodejs.unref')] ?? target?.unref)?.call(target),
    emitWarning(warning: string | Error, type: string | WarningOptions = {}, code?: string) {
      const options = typeof type === 'string' ? { type, code } : type;
      const details = {
        name: options.type ?? 'Warning',
        ...(options.code === undefined ? {} : { code: options.code }),
      };
      const error = warning instanceof Error ? warning : Object.assign(new Error(warning), details);
      guest.print(`${error.name}: ${error.message}`);
      process.nextTick(() => guestProcess.emit('warning', error));
    },
    exit: (code?: number) => exit(Number(code ?? guestProcess.exitCode ?? 0)),
    reallyExit: exit,
    abort: () => exit(134),
    kill(target: number, signal: string | 0 = 'SIGTERM') {
      if (target !== pid) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH', syscall: 'kill' });
      if (signal !== 0 && !guestProcess.emit(signal, signal)) exit(128 + (SIGNAL_NUMBERS[signal] ?? 15));
      return true;
    },
  });
  // Packages recognize Node.js by this tag.
  return Object.defineProperty(guestProcess, Symbol.toStringTag, { value: 'process', writable: true });
}

function createOutput(guest: Guest, fd: 1 | 2): Writable {
  const output = new Writable({ decodeStrings: false });
  // Unlike a stream, this prints at once, so that the stack still has the line of the program.
  const write = (chunk: unknown, encoding?: unknown, callback?: unknown): boolean => {
    guest.print(String(chunk).replace(/\n$/, ''));
    const done = typeof encoding === 'function' ? encoding : callback;
    if (typeof done === 'function') process.nextTick(done as () => void);
    return true;
  };
  return Object.assign(output, { fd, isTTY: false, columns: 80, write });
}
