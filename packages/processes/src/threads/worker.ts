/** The `Worker` class. Each thread runs as a separate `Guest`, with its own event loop, modules and globals. */
import { EventEmitter } from 'node:events';
import path from 'node:path/posix';
import process from 'node:process';
import type { Readable, Writable } from 'node:stream';
import { inspect } from 'node:util';
import { SHARE_ENV } from 'node:worker_threads';
import { DiskError } from '@barksim/sim-core';
import { checkType, codedError, invalidType, invalidValue } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { AsyncScope } from '../guest/async-scope.ts';
import { currentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { entryOfCode, launch, type Entry } from '../guest/ipc/launch.ts';
import { createChannel } from '../guest/ipc/mailbox.ts';
import { Pipe, readPipe, writePipe } from '../guest/ipc/pipe.ts';
import { stdioOf } from '../guest/process/standard-streams.ts';
import { textOf } from '../paths/paths.ts';
import { listTransfers, pack, unpack, type Envelope, type PortEnd } from './message-port.ts';

/** The settings that a thread receives from its parent. */
export interface ThreadOptions {
  readonly id: number;
  readonly name: string;
  readonly parentPort: PortEnd;
  readonly workerData: Envelope;
  readonly environmentData: Map<unknown, unknown>;
  readonly resourceLimits: object;
}

const optionsByThread = new WeakMap<Guest, ThreadOptions>();

export function findThreadOptions(guest: Guest): ThreadOptions | undefined {
  return optionsByThread.get(guest);
}

/** The default resource limits, which are reported but not enforced. */
const DEFAULT_LIMITS = {
  maxYoungGenerationSizeMb: 48,
  maxOldGenerationSizeMb: 4_096,
  codeRangeSizeMb: 0,
  stackSizeMb: 4,
};

const MAIN_THREAD_ONLY = ['abort', 'chdir', 'setegid', 'seteuid', 'setgid', 'setuid'];

/** The last thread id assigned in each process, keyed by its main thread. */
const lastIds = new WeakMap<Guest, number>();

export class Worker extends EventEmitter {
  readonly stdin: Writable | null;
  readonly stdout: Readable;
  readonly stderr: Readable;
  readonly performance = { eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }) };
  readonly #parent = currentGuest();
  readonly #scope = new AsyncScope(this.#parent, 'WORKER');
  readonly #thread: Guest;
  readonly #options: ThreadOptions;
  readonly #port: PortEnd;
  readonly #handle = { keepsRunning: true, dispose: () => this.#stop() };
  /** As in Node.js, adding the first `message` listener keeps the parent alive, even after `unref`. */
  readonly #portHandle = { keepsRunning: false };
  #state: 'starting' | 'started' | 'online' | 'exited' = 'starting';

  constructor(file: unknown, options: Record<string, any>, environmentData: Map<unknown, unknown>) {
    super();
    const parent = this.#parent;
    checkType('options', options, 'object');
    checkType('options.execArgv', options['execArgv'] ?? [], 'array');
    checkType('options.argv', options['argv'] ?? [], 'array');
    checkType('options.name', options['name'] ?? '', 'string');
    const entry = findEntry(file, Boolean(options['eval']), parent.workingDirectory);
    const { env = parent.process.env, execArgv, argv = [], name = '', workerData, transferList } = options;
    if (typeof env !== 'object' && env !== SHARE_ENV)
      throw invalidType('options.env', 'of type object or one of undefined, null, or worker_threads.SHARE_ENV', env);
    const [port, parentPort] = createChannel<Envelope>();
    this.#port = port;
    this.#options = {
      id: (lastIds.get(parent.mainThread) ?? 0) + 1,
      name,
      parentPort,
      workerData: pack(workerData, listTransfers(transferList)),
      environmentData: pack(environmentData).data as Map<unknown, unknown>,
      resourceLimits: { ...DEFAULT_LIMITS, ...options['resourceLimits'] },
    };
    lastIds.set(parent.mainThread, this.#options.id);
    const input = new Pipe();
    const output = new Pipe();
    const errors = new Pipe();
    this.stdin = options['stdin'] ? writePipe(parent, input) : null;
    this.stdout = readPipe(parent, output, false);
    this.stderr = readPipe(parent, errors, false);
    for (const stream of [this.stdout, this.stderr]) stream.read(0);
    if (this.stdin === null) input.end();
    const [, ownOutput, ownErrors] = stdioOf(parent);
    const variables = Object.entries(env === SHARE_ENV || env === null ? parent.process.env : env);
    this.#thread = launch({
      parent,
      entry,
      threadId: this.#options.id,
      stdio: [input, options['stdout'] ? output : ownOutput, options['stderr'] ? errors : ownErrors],
      env: Object.fromEntries(variables.map(([key, value]) => [key, String(value)])),
      args: (argv as unknown[]).map(String),
      nodeOptions: execArgv ?? parent.process.execArgv,
      prepare: (guest) => {
        optionsByThread.set(guest, this.#options);
        for (const member of MAIN_THREAD_ONLY) Object.assign(guest.process, { [member]: unsupportedInWorkers(member) });
        if (env === SHARE_ENV) Object.assign(guest.process, { env: parent.process.env });
        // Loading the module opens the thread's ports, so that they're closed when it exits.
        guest.getBuiltin('worker_threads');
        this.#state = 'started';
        parent.machine.tasks.wake(parent, () => this.#scope.enter(() => this.#goOnline()));
      },
      onEnd: () => {
        this.#scope.enter(() => this.#goOnline());
        for (const pipe of [output, errors]) pipe.end();
        for (const mailbox of [port.inbox, output, errors]) mailbox.deliver();
        const { uncaught } = this.#thread;
        if (uncaught !== undefined) this.#scope.enter(() => this.emit('error', copyError(uncaught.thrown)));
        this.#scope.enter(() => this.#onExit());
      },
    });
    parent.handles.add(this.#handle).add(this.#portHandle);
    this.#receiveMessages();
    process.nextTick(() => parent.process.emit('worker', this));
  }

  #receiveMessages(): void {
    const { inbox } = this.#port;
    const onListener = (event: string | symbol, isAdded: boolean): void => {
      if (event !== 'message' || this.listenerCount(event) > 0) return;
      this.#portHandle.keepsRunning = isAdded;
      inbox.wakeReader();
    };
    this.on('newListener', (event) => onListener(event, true)).on('removeListener', (event) =>
      onListener(event, false),
    );
    inbox.setReader({
      guest: this.#parent,
      scope: this.#scope,
      isReading: () => this.listenerCount('message') > 0,
      onItem: (envelope) => {
        this.#goOnline();
        this.emit('message', unpack(envelope).data);
      },
    });
  }

  #goOnline(): void {
    if (this.#state !== 'started') return;
    this.#state = 'online';
    this.emit('online');
  }

  #stop(): void {
    this.#thread.exitCode ??= 1;
  }

  #onExit(): void {
    this.#state = 'exited';
    this.#port.inbox.setReader(undefined);
    this.#parent.handles.delete(this.#handle);
    this.#parent.handles.delete(this.#portHandle);
    this.emit('exit', this.#thread.exitCode);
    this.removeAllListeners();
  }

  get threadId(): number {
    return this.#state === 'exited' ? -1 : this.#options.id;
  }

  get threadName(): string | null {
    return this.#state === 'exited' ? null : this.#options.name;
  }

  get resourceLimits(): object {
    return this.#state === 'exited' ? {} : { ...this.#options.resourceLimits };
  }

  postMessage(value: unknown, transfer?: unknown): void {
    if (this.#state !== 'exited') this.#port.outbox.put(pack(value, listTransfers(transfer)));
  }

  terminate(): Promise<number | undefined> {
    if (this.#state === 'exited') return Promise.resolve(undefined);
    this.ref();
    this.#stop();
    return new Promise((resolve) => this.once('exit', resolve));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.terminate();
  }

  ref(): void {
    this.#handle.keepsRunning = true;
  }

  unref(): void {
    this.#handle.keepsRunning = false;
    this.#portHandle.keepsRunning = false;
  }

  static {
    for (const name of ['cpuUsage', 'getHeapSnapshot', 'getHeapStatistics', 'startCpuProfile', 'startHeapProfile'])
      Reflect.set(this.prototype, name, notSimulated(`worker.${name}`));
  }
}

function findEntry(file: unknown, isCode: boolean, directory: string): Entry {
  if (isCode) {
    if (typeof file === 'string') return entryOfCode(directory, '[eval]', file);
    throw invalidValue('options.eval', isCode, "must be false when 'filename' is not a string");
  }
  if (file instanceof URL && file.protocol === 'data:') {
    const [, type = '', text = ''] = /^data:([^,]*),(.*)$/s.exec(file.href) ?? [];
    const source = Buffer.from(decodeURIComponent(text), type.endsWith(';base64') ? 'base64' : 'utf8').toString();
    return entryOfCode(directory, '[eval]', source, 'module');
  }
  if (file instanceof URL) return { path: textOf(file) };
  if (typeof file !== 'string') throw invalidType('filename', 'of type string or an instance of URL', file);
  if (/^\.{0,2}\//.test(file)) return { path: path.resolve(directory, file) };
  const rule =
    "The worker script or module filename must be an absolute path or a relative path starting with './' or '../'.";
  const [, scheme] = /^(file:\/\/|data:)/.exec(file) ?? [];
  const hint = scheme === undefined ? '' : ` Wrap ${scheme} URLs with \`new URL\`.`;
  throw codedError('ERR_WORKER_PATH', `${rule}${hint} Received "${file}"`, TypeError);
}

function unsupportedInWorkers(member: string): () => never {
  const refuse = (): never => {
    throw codedError('ERR_WORKER_UNSUPPORTED_OPERATION', `process.${member}() is not supported in workers`, TypeError);
  };
  return Object.assign(refuse, { disabled: true });
}

/** Copies an uncaught error for the parent. Unlike `postMessage`, this preserves its name and custom properties. */
function copyError(error: unknown): unknown {
  const copy = copyOrDescribe(error);
  if (!(error instanceof Error && copy instanceof Error)) return copy;
  if (copy.name !== error.name)
    Object.defineProperty(copy, 'name', { value: error.name, writable: true, configurable: true });
  for (const [key, value] of Object.entries(error)) Reflect.set(copy, key, copyOrDescribe(value));
  // Keep a disk fault as the cause, so that the parent is also allowed to exit with this error.
  if (error.cause instanceof DiskError) copy.cause = error.cause;
  return copy;
}

function copyOrDescribe(value: unknown): unknown {
  try {
    return typeof value === 'symbol' ? value : pack(value).data;
  } catch {
    return inspect(value);
  }
}
