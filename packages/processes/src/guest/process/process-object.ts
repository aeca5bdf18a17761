/** The `process` object of a simulated process. */
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import path from 'node:path/posix';
import process from 'node:process';
import type { Readable, Writable } from 'node:stream';
import { format, parseEnv } from 'node:util';
import { checkType, invalidValue } from '../../errors/argument-errors.ts';
import { fileError } from '../../errors/system-error.ts';
import { INSIDE } from '../../inside.ts';
import { textOf } from '../../paths/paths.ts';
import { callDevice, DEVICE } from '../device.ts';
import type { Guest } from '../guest.ts';
import { createInside } from '../inside-module.ts';
import { createCredentials } from './process-credentials.ts';
import { createEnding, createExitCode } from './process-ending.ts';
import { createEnvironment, type Environment } from './process-environment.ts';
import { createUsage } from './process-usage.ts';
import { emitWarning } from './process-warnings.ts';
import { createInput, createOutput, writeOutput } from './standard-streams.ts';

/** A simulated `process` object. The type only declares the members that barksim itself uses. */
export type GuestProcess = EventEmitter & {
  emitWarning(warning: string | Error, ...details: unknown[]): void;
  cwd(): string;
  exit(code?: number): never;
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly execPath: string;
  readonly env: Environment;
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  readonly noDeprecation?: boolean;
  readonly throwDeprecation?: boolean;
  exitCode: number | undefined;
};

const EXECUTABLE = '/usr/bin/node';

export function createProcess(guest: Guest): GuestProcess {
  const { env, args, nodeOptions = [] } = guest.options;
  const { version, versions, features, release, allowedNodeEnvironmentFlags } = process;
  const classes = { process: class extends EventEmitter {} };
  const guestProcess = Object.assign(new classes.process(), {
    ...createUsage(guest),
    ...createEnding(guest),
    ...createCredentials(),
    env: createEnvironment(env),
    pid: guest.pid,
    ppid: guest.mainThread.options.child?.parent.pid ?? 1,
    argv: [EXECUTABLE, ...listScript(guest), ...args],
    argv0: 'node',
    execArgv: [...nodeOptions],
    debugPort: 9_229,
    sourceMapsEnabled: true,
    moduleLoadList: [],
    execPath: EXECUTABLE,
    title: 'node',
    platform: 'linux',
    arch: 'x64',
    version,
    versions: { ...versions },
    release: { name: 'node', ...(release.lts !== undefined && { lts: release.lts }) },
    features: Object.create(Object.prototype, Object.getOwnPropertyDescriptors(features)) as object,
    config: { variables: {} },
    allowedNodeEnvironmentFlags,
    stdin: createInput(guest),
    stdout: createOutput(guest, 1),
    stderr: createOutput(guest, 2),
    openStdin: (): Readable => guest.process.stdin.resume(),
    _rawDebug: (...values: unknown[]) => writeOutput(guest, 2, `${format(...values)}\n`, guest.mainThread),
    nextTick(callback: () => void, ...args: []) {
      guest.busyLoops.countTurn('ticks');
      process.nextTick(callback, ...args);
    },
    cwd: () => guest.workingDirectory,
    chdir(directory: string) {
      checkType('directory', directory, 'string');
      const status = fs.statSync(directory, { throwIfNoEntry: false });
      const paths = { path: guest.workingDirectory, dest: directory };
      if (status?.isDirectory() !== true) throw fileError(status === undefined ? 'ENOENT' : 'ENOTDIR', 'chdir', paths);
      guest.workingDirectory = path.resolve(directory);
    },
    loadEnvFile(name: fs.PathLike = '.env') {
      for (const [key, value] of Object.entries(
        parseEnv(fs.readFileSync(name instanceof URL ? textOf(name) : name, 'utf8')),
      ))
        guest.process.env[key] ??= value;
    },
    umask(mask?: unknown) {
      const before = guest.mainThread.umask;
      if (mask !== undefined) guest.mainThread.umask = parseMask(mask);
      return before;
    },
    // Simulated programs always have source maps.
    setSourceMapsEnabled: (isEnabled: unknown) => checkType('enabled', isEnabled, 'boolean'),
    ref: (target: any) => void (target?.[Symbol.for('nodejs.ref')] ?? target?.ref)?.call(target),
    unref: (target: any) => void (target?.[Symbol.for('nodejs.unref')] ?? target?.unref)?.call(target),
    emitWarning: (warning: unknown, ...details: unknown[]) => emitWarning(guest, warning, ...details),
  });
  return Object.defineProperties(guestProcess, {
    exitCode: createExitCode(),
    [INSIDE]: { get: () => (guest.inside ??= createInside(guest)) },
    ...(guest.options.createDevice && { [DEVICE]: { value: (input: unknown) => callDevice(guest, input) } }),
    // Packages recognize Node.js by this tag.
    [Symbol.toStringTag]: { value: 'process', writable: true },
  }) as unknown as GuestProcess;
}

function listScript({ options: { file, child }, project }: Guest): string[] {
  if (child === undefined) return [project.toInside(file)];
  if (child.entry.source === undefined) return [child.entry.path];
  return child.threadId === undefined ? [] : ['[worker eval]'];
}

function parseMask(mask: unknown): number {
  if (typeof mask !== 'string') checkType('mask', mask, 'number');
  else if (!/^[0-7]+$/.test(mask))
    throw invalidValue('mask', mask, 'must be a 32-bit unsigned integer or an octal string');
  return (typeof mask === 'string' ? Number.parseInt(mask, 8) : (mask as number)) & 0o777;
}
