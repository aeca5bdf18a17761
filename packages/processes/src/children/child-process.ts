/** The `ChildProcess` class. A child runs as a separate `Guest` on its parent's machine. */
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import path from 'node:path/posix';
import process from 'node:process';
import { Readable, type Writable } from 'node:stream';
import { inspect } from 'node:util';
import { checkType, invalidValue } from '../errors/argument-errors.ts';
import { networkError } from '../errors/system-error.ts';
import { AsyncScope } from '../guest/async-scope.ts';
import type { Guest } from '../guest/guest.ts';
import type { ClusterMember } from '../guest/ipc/cluster-member.ts';
import { launch } from '../guest/ipc/launch.ts';
import { createChannel } from '../guest/ipc/mailbox.ts';
import { Pipe } from '../guest/ipc/pipe.ts';
import { checkSignal, sendSignal } from '../guest/ipc/signals.ts';
import { USER_ID } from '../guest/process/process-credentials.ts';
import { connectStdio, type ChildStdio } from './child-stdio.ts';
import { findNodeCommand } from './command-line.ts';
import { connectChannel, type IpcMessage } from './ipc-channel.ts';

/** The private option that `cluster` passes when it forks a worker. */
export const MEMBER = Symbol('member of a cluster');

export interface SpawnOptions {
  readonly file: string;
  /** The arguments, starting with the program name. */
  readonly args?: readonly string[];
  /** Environment variables, as strings such as `PORT=80`. */
  readonly envPairs?: readonly string[];
  readonly cwd?: string;
  readonly stdio?: unknown;
  readonly serialization?: string;
  readonly detached?: boolean;
  readonly uid?: number;
  readonly gid?: number;
  readonly [MEMBER]?: ClusterMember;
}

export class ChildProcess extends EventEmitter {
  pid: number | undefined = undefined;
  connected = false;
  killed = false;
  exitCode: number | null = null;
  signalCode: string | null = null;
  spawnfile: string | null = null;
  spawnargs: readonly string[] = [];
  stdin: Writable | null = null;
  stdout: Readable | null = null;
  stderr: Readable | null = null;
  stdio: ChildStdio['ofParent'] = [];
  readonly #parent: Guest;
  readonly #handle = { keepsRunning: true, resource: 'ProcessWrap' };
  /** The running child. Cleared when the parent is notified of its exit. */
  #child: Guest | undefined = undefined;
  /** How many things `close` is still waiting for: the child's exit, its output streams and the IPC channel. */
  #openCount = 1;

  constructor(parent: Guest) {
    super();
    this.#parent = parent;
  }

  spawn(options: SpawnOptions): number {
    checkType('options', options, 'object');
    const { file, args = [], envPairs = [], serialization = 'json' } = options;
    if (serialization !== 'json' && serialization !== 'advanced')
      throw invalidValue('options.serialization', serialization, "must be one of: undefined, 'json', 'advanced'");
    checkType('options.envPairs', envPairs, 'array');
    checkType('options.file', file, 'string');
    checkType('options.args', args, 'array');
    if ((options.uid ?? USER_ID) !== USER_ID || (options.gid ?? USER_ID) !== USER_ID)
      throw networkError('EPERM', 'spawn');
    const parent = this.#parent;
    const stdio = connectStdio(parent, options.stdio || 'pipe');
    const [stdin, stdout, stderr] = stdio.ofParent;
    Object.assign(this, { spawnfile: file, spawnargs: args, stdio: stdio.ofParent, stdin, stdout, stderr });
    for (const stream of stdio.ofParent) if (stream instanceof Readable) stream.on('close', this.#addToClose());

    const cwd = path.resolve(parent.workingDirectory, options.cwd ?? '.');
    const env = Object.fromEntries(envPairs.map((pair) => pair.split(/=(.*)/s)));
    const words = args.slice(1).map(String);
    const command = fs.existsSync(cwd) ? findNodeCommand({ file, args: words, env, cwd }) : undefined;
    const [ownEnd, childEnd] = createChannel<IpcMessage>();
    const isAdvanced = serialization === 'advanced';
    const pipes = stdio.ofChild
      .slice(1)
      .filter((output, at) => output instanceof Pipe && stdio.ofParent[at + 1]) as Pipe[];
    const member = options[MEMBER];
    const prepare = (guest: Guest): void => {
      const own = guest.process;
      Object.assign(own, { argv0: args[0] });
      if (!stdio.hasChannel) return;
      const countReferences = (): number => own.listenerCount('message') + own.listenerCount('disconnect');
      connectChannel(own, { guest, end: childEnd, isAdvanced, countReferences, findPeer: () => parent });
      if (member !== undefined) guest.getBuiltin('cluster');
    };
    const scope = new AsyncScope(parent, 'PROCESSWRAP');
    const onEnd = (): void => {
      // As in libuv, SIGCHLD is handled after the other events in the same turn of the event loop.
      for (const mailbox of [ownEnd.inbox, ...pipes]) mailbox.deliver();
      scope.enter(() => this.#onExit(child!));
    };
    const isDetached = options.detached === true;
    const child = command && launch({ ...command, parent, stdio: stdio.ofChild, isDetached, member, prepare, onEnd });
    if (stdio.hasChannel) {
      const own = { guest: parent, end: ownEnd, isAdvanced, onClose: this.#addToClose() };
      connectChannel(this, { ...own, countReferences: () => 1, findPeer: () => child });
    }
    if (child === undefined) {
      for (const mailbox of [ownEnd.inbox, ...pipes]) mailbox.end();
      return this.#failToStart();
    }
    child.workingDirectory = cwd;
    child.onEnd.push(() => ownEnd.inbox.end());
    child.onEnd.unshift(() => announceEnd(child));
    stdio.passFiles(child);
    this.#child = child;
    this.pid = child.pid;
    parent.handles.add(this.#handle);
    process.nextTick(() => this.emit('spawn'));
    return 0;
  }

  /** Delays the `close` event until the returned function is called. */
  #addToClose(): () => void {
    this.#openCount += 1;
    return () => this.#closeOne();
  }

  #closeOne(): void {
    this.#openCount -= 1;
    if (this.#openCount === 0) this.emit('close', this.exitCode, this.signalCode);
  }

  #failToStart(): number {
    const syscall = `spawn ${this.spawnfile}`;
    const error = Object.assign(networkError('ENOENT', syscall), {
      path: this.spawnfile,
      spawnargs: this.spawnargs.slice(1),
    });
    process.nextTick(() => {
      this.exitCode = error.errno!;
      this.#finish('error', error);
    });
    return error.errno!;
  }

  #onExit({ exitCode, signal }: Guest): void {
    this.#child = undefined;
    this.#parent.handles.delete(this.#handle);
    if (signal === undefined) this.exitCode = exitCode! & 0xff;
    else this.signalCode = signal;
    this.#finish('exit', this.exitCode, this.signalCode);
  }

  #finish(event: 'exit' | 'error', ...args: unknown[]): void {
    this.stdin?.destroy();
    this.emit(event, ...args);
    // Drain the output streams, which would never close if the program doesn't read them.
    process.nextTick(() => [this.stdout, this.stderr].forEach((stream) => stream?.resume()));
    this.#closeOne();
  }

  kill(signal: unknown = 'SIGTERM'): boolean {
    const number = checkSignal(typeof signal === 'string' ? signal.toUpperCase() : signal);
    if (this.#child === undefined) return false;
    sendSignal(this.#parent, [this.#child], number);
    this.killed = true;
    return true;
  }

  ref(): void {
    this.#handle.keepsRunning = true;
  }

  unref(): void {
    this.#handle.keepsRunning = false;
  }

  [Symbol.dispose](): void {
    if (!this.killed) this.kill();
  }
}

function announceEnd(child: Guest): void {
  const [, , stderr] = child.options.child!.stdio;
  if (child.uncaught !== undefined && stderr instanceof Pipe)
    stderr.put(Buffer.from(`${inspect(child.uncaught.thrown, { customInspect: false })}\n`));
  child.listener.onEnd?.();
}
