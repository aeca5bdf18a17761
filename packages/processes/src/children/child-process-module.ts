/** `node:child_process`: the functions that start a `ChildProcess`. */
import real from 'node:child_process';
import { addAbortListener } from 'node:events';
import path from 'node:path/posix';
import process from 'node:process';
import { promisify } from 'node:util';
import { imitate, imitateMembers } from '../confinement/imitate.ts';
import {
  checkOptionTypes,
  checkType,
  codedError,
  invalidType,
  invalidValue,
  outOfRange,
} from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { networkError } from '../errors/system-error.ts';
import type { Guest } from '../guest/guest.ts';
import { checkSignal } from '../guest/ipc/signals.ts';
import { isPath, textOf } from '../paths/paths.ts';
import { ChildProcess } from './child-process.ts';
import { listStdio } from './child-stdio.ts';
import { collectOutput, type OnOutput } from './collect-output.ts';
import { findNodeCommand } from './command-line.ts';

type Options = Record<PropertyKey, any>;

export function createChildProcess(guest: Guest): object {
  const classes = {
    // Each process gets its own subclass, because programs patch it.
    ChildProcess: class extends ChildProcess {
      constructor() {
        super(guest);
      }
    },
  };

  function spawn(program: string, ...rest: unknown[]): ChildProcess {
    checkText('file', program);
    if (program === '') throw invalidValue('file', program, 'cannot be empty');
    const [given, options] = splitArguments(rest);
    checkOptionTypes(options, { argv0: 'string', detached: 'boolean', uid: 'number', gid: 'number' });
    const { shell, argv0, cwd, env } = options;
    const viaShell = [typeof shell === 'string' ? shell : '/bin/sh', '-c', [program, ...given].join(' ')];
    const [file, ...args] = shell ? viaShell : [program, ...given];
    const stopEarly = prepareStop(guest, options);
    const child = new classes.ChildProcess();
    child.spawn({
      ...options,
      file: file!,
      args: [argv0 ?? file, ...args],
      envPairs: listVariables(env ?? guest.process.env),
      cwd: checkPath('options.cwd', cwd ?? '.'),
    });
    stopEarly(child);
    return child;
  }

  /**
   * Never runs anything, since a simulated process can't block. Throws if the command is `node` or needs a shell, and
   * reports ENOENT for any other command.
   */
  function spawnSync(file: string, ...rest: unknown[]): object {
    checkText('file', file);
    const [args, options] = splitArguments(rest);
    const cwd = path.resolve(guest.workingDirectory, checkPath('options.cwd', options['cwd'] ?? '.'));
    if (options['shell'] || findNodeCommand({ file, args, env: {}, cwd }) !== undefined)
      notSimulated('child_process.spawnSync', 'use the asynchronous function')();
    const error = Object.assign(networkError('ENOENT', `spawnSync ${file}`), { path: file, spawnargs: args });
    return { error, status: null, signal: null, output: null, pid: 0, stdout: undefined, stderr: undefined };
  }

  function fork(file: unknown, ...rest: unknown[]): ChildProcess {
    const script = checkPath('modulePath', file);
    const [args, options] = splitArguments(rest);
    const { execPath, execArgv, silent, stdio = silent ? 'pipe' : 'inherit' } = options;
    if (Array.isArray(stdio) && !stdio.includes('ipc')) {
      const message = "Forked processes must have an IPC channel, missing value 'ipc' in options.stdio";
      throw codedError('ERR_CHILD_PROCESS_IPC_REQUIRED', message);
    }
    return spawn(execPath || guest.process.execPath, [...(execArgv || guest.process.execArgv), script, ...args], {
      ...options,
      shell: false,
      stdio: Array.isArray(stdio) ? stdio : [...listStdio(stdio), 'ipc'],
    });
  }

  function execFile(file: string, ...rest: unknown[]): ChildProcess {
    const callback = rest.find((each) => typeof each === 'function') as OnOutput | undefined;
    const [args, options] = splitArguments(rest.filter((each) => each !== callback).map((each) => each ?? undefined));
    const { maxBuffer = 1_024 * 1_024, encoding = 'utf8', killSignal } = options;
    if (!(typeof maxBuffer === 'number' && maxBuffer >= 0))
      throw outOfRange('options.maxBuffer', 'a positive number', maxBuffer);
    const child = spawn(file, args, { ...options, stdio: 'pipe' });
    collectOutput(child, { command: [file, ...args].join(' '), maxBuffer, encoding, killSignal }, callback);
    return child;
  }

  function exec(command: string, ...rest: any[]): ChildProcess {
    checkText('command', command);
    const [options, callback] = typeof rest[0] === 'function' ? [{}, rest[0]] : rest;
    return execFile(
      command,
      { ...options, shell: typeof options?.shell === 'string' ? options.shell : true },
      callback,
    );
  }

  const promising = { exec: withPromise(exec, real.exec), execFile: withPromise(execFile, real.execFile) };
  return imitateMembers({ ...classes, spawn, spawnSync, fork, ...promising }, real);
}

/** Separates `args` from `options`. Programs can omit either one. */
function splitArguments([first, second]: readonly unknown[]): [args: string[], options: Options] {
  const hasArguments = Array.isArray(first) || typeof first !== 'object' || first === null;
  const [args, options] = hasArguments ? [first ?? [], second ?? {}] : [[], first];
  checkType('args', args, 'array');
  checkType('options', options, 'object');
  return [(args as unknown[]).map((each, at) => checkText(`args[${at}]`, String(each))), { ...options }];
}

function checkText(name: string, text: unknown): string {
  checkType(name, text, 'string');
  if ((text as string).includes('\0')) throw invalidValue(name, text, 'must be a string without null bytes');
  return text as string;
}

function checkPath(name: string, file: unknown): string {
  if (isPath(file)) return checkText(name, textOf(file));
  throw invalidType(name, 'of type string or an instance of Buffer or URL', file);
}

/** Returns the environment as `NAME=value` strings, including properties inherited from its prototype. */
function listVariables(env: Options): string[] {
  const pairs: string[] = [];
  for (const name in env)
    if (env[name] !== undefined) pairs.push(checkText(`options.env['${name}']`, `${name}=${env[name]}`));
  return pairs;
}

/** Validates the `timeout` and `signal` options, and returns a function that applies them to a child. */
function prepareStop(guest: Guest, { timeout, signal, killSignal }: Options): (child: ChildProcess) => void {
  const timeoutMillis = timeout ?? 0;
  if (!Number.isInteger(timeoutMillis) || timeoutMillis < 0)
    throw outOfRange('timeout', 'an unsigned integer', timeout);
  if (signal !== undefined && !(typeof signal === 'object' && signal !== null && 'aborted' in signal))
    throw invalidType('options.signal', 'an instance of AbortSignal', signal);
  const kill = checkSignal(killSignal ?? 'SIGTERM');
  return (child) => {
    if (child.pid === undefined) return;
    const timer = timeoutMillis > 0 ? guest.timers.setTimer(() => child.kill(kill), timeoutMillis, []) : undefined;
    const abort = (): void => {
      const error = new Error('The operation was aborted', { cause: signal.reason });
      if (child.kill(kill)) child.emit('error', Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (signal?.aborted === true) process.nextTick(abort);
    const listening = signal?.aborted === false ? addAbortListener(signal, abort) : undefined;
    child.once('exit', () => {
      timer?.close();
      listening?.[Symbol.dispose]();
    });
  };
}

/** Adds a custom `util.promisify` version that resolves to `{ stdout, stderr }`. */
function withPromise(start: (file: string, ...rest: any[]) => ChildProcess, original: Function): unknown {
  function value(...args: Parameters<typeof start>): Promise<unknown> {
    let settle: OnOutput;
    const promise = new Promise((resolve, reject) => {
      settle = (error, stdout, stderr) =>
        error === null ? resolve({ stdout, stderr }) : reject(Object.assign(error, { stdout, stderr }));
    });
    return Object.assign(promise, { child: start(...args, settle!) });
  }
  return Object.defineProperty(start, promisify.custom, {
    value: imitate(value, Reflect.get(original, promisify.custom)),
  });
}
