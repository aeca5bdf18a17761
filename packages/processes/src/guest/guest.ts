/**
 * One life of a simulated process, from its start until it exits or its node crashes.
 *
 * The code of all processes runs in this realm. `current` says which of them is running. Each event runs until nothing
 * is left that could run at once, so the code of two processes never mixes.
 */
import { inspect } from 'node:util';
import {
  copyData,
  type DiskError,
  type Host,
  type NodeId,
  type RuntimeProbe,
  type Typed,
  REFUSED,
  type Rule,
  checkArguments,
} from '@barksim/sim-core';
import type { FileCallHook } from '../modules/fs/system-calls.ts';
import { currentStack, inOneLine, locateCaller, withPlace } from '../loader/source-positions.ts';
import { fileError } from '../modules/system-error.ts';
import { UnansweredRequests } from '../modules/unanswered-requests.ts';
import { OwnChanges } from '../realm/own-changes.ts';
import { BusyLoops } from './busy-loops.ts';
import { createConsole } from './console.ts';
import type { GuestGlobals } from './guest-globals.ts';
import { GuestTimers } from './guest-timers.ts';
import { describeOutput, LastOutput } from './last-output.ts';
import { watchRefusals } from './not-simulated.ts';
import { ProcessEnded } from './process-ended.ts';
import { TopLevelCalls } from './top-level-calls.ts';
import { createProcess, WORKING_DIRECTORY, type GuestProcess } from './process-object.ts';

export interface GuestOptions {
  /** The program file. */
  readonly file: string;
  /** The directory of its `package.json`. The program can read the real files in it. */
  readonly packageDirectory: string;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** Servers that must accept connections before the program starts for the first time, such as `server1:8080`. */
  readonly waitFor: readonly string[];
  /** The names of all nodes, which are their host names, by node id. */
  readonly hostNames: readonly string[];
  /** Whether a built-in rule applies to this process. Default: only `process/no-busy-loop` does. */
  readonly isOn?: (rule: Rule) => boolean;
  /** Can make system calls on files fail. */
  readonly fileCallHook?: FileCallHook;
  /** Modules that the program gets instead of the installed ones, by specifier. */
  readonly substitutes?: Readonly<Record<string, unknown>>;
  /** Texts to replace in files, by absolute path. */
  readonly replacements?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Gets what the program file exports. */
  readonly onLoaded?: (exports: unknown, guest: Guest) => unknown;
}

/** Fires when the writes are durable that the process waits for. */
export interface DurabilityTimer extends Typed {
  readonly type: 'durable';
  readonly wait: number;
}

/** Fires when a system call runs that Node.js gives to its thread pool. */
export interface SystemCallTimer extends Typed {
  readonly type: 'system-call';
  readonly call: number;
}

/** Something that may keep a process running, such as a socket or a listening server. */
export interface GuestHandle {
  readonly keepsRunning: boolean;
  /** Frees native memory. */
  dispose?(): void;
}

/** Size of Node's thread pool. */
const THREADS = 4;
/** Exit code of a process whose top-level await cannot end, as in Node.js. */
export const UNSETTLED_AWAIT = 13;

let current: Guest | null = null;

watchRefusals((what, call) => {
  current?.print(`barksim refused ${call}`);
  current?.probe.sometimes(REFUSED + what);
});

/** Returns the process whose code is running, or null if the code does not belong to one. */
export function findCurrentGuest(): Guest | null {
  return current;
}

/** The process whose exposed values are being read. Its functions may use its globals, but no clock or timer. */
let exposing: Guest | null = null;

/** Returns the globals of the process whose code is running. */
export function findCurrentGlobals(): GuestGlobals | undefined {
  return (current ?? exposing)?.globals;
}

/** Whether code of a program is running: that of the current process, or a function that it has passed to `expose`. */
export function isProgramRunning(): boolean {
  return (current ?? exposing) !== null;
}

/** Runs code of barksim that needs the real platform, while a process is running. */
export function outsideOfGuests<Result>(body: () => Result): Result {
  const [before, exposingBefore] = [current, exposing];
  current = exposing = null;
  try {
    return body();
  } finally {
    current = before;
    exposing = exposingBefore;
  }
}

/** Returns the process whose code is running. */
export function currentGuest(): Guest {
  if (current === null) {
    throw new Error(
      'time, timers or randomness were used outside of any simulated process: expected only virtual time and named random streams in scenarios and properties',
    );
  }
  return current;
}

/** The wall clock of a node starts at 0. Programs expect a date of the present. */
const EPOCH_MICROS = 1_700_000_000_000_000;

// Taken before a run replaces or patches them.
const { process: realProcess } = globalThis;
const runTicksAndReactions = (realProcess as unknown as { _tickCallback(): void })._tickCallback.bind(realProcess);
const handleFatalError = (
  realProcess as unknown as { _fatalException(error: unknown, isFromPromise: boolean): boolean }
)._fatalException.bind(realProcess);

/** Ends the code that is running if its execution was terminated, which skips the ends of all calls. */
export function endTerminatedCode(): void {
  exposing = null;
  if (current === null) return;
  // Resets Node's stack of async ids. Otherwise, Node.js aborts.
  handleFatalError(new ProcessEnded(), false);
  current = null;
}

export class Guest {
  readonly options: GuestOptions;
  readonly timers: GuestTimers;
  readonly process: GuestProcess;
  /** Masks credentials in data that a report shows. */
  readonly mask: <T>(value: T) => T;
  readonly console: Console;
  /** Set once the builtin modules exist. */
  globals: GuestGlobals | undefined = undefined;
  /** Everything that keeps the process running besides timers. */
  readonly handles = new Set<GuestHandle>();
  readonly unansweredRequests = new UnansweredRequests();
  readonly lastOutput = new LastOutput();
  readonly topLevelCalls: TopLevelCalls;
  readonly busyLoops = new BusyLoops(this);
  readonly changes = new OwnChanges();
  /** Functions that return what the program shows to the scenario, by name. */
  readonly exposed = new Map<string, { read(): unknown; locate(): string | undefined }>();
  workingDirectory = WORKING_DIRECTORY;
  /** Undefined while the process runs. */
  exitCode: number | undefined = undefined;
  /** Set if an error ended the process that nothing caught. */
  uncaught: { readonly error: unknown; readonly description: string } | undefined = undefined;
  /** Whether the program file is still being evaluated, for example because of a top-level await. */
  isLoading = false;
  /** The server that must accept connections before the program starts. */
  waitsFor: string | undefined = undefined;
  /** Whether a fault of the disk has made a system call fail. */
  hasDiskFault = false;
  /** Whether the process has ended by itself, without a call of `process.exit`. */
  hasRunOutOfWork = false;
  #isExiting = false;
  readonly #bootMicros: number;
  /** The host of the current event. It changes while a crash at one of its calls is armed. */
  #host: Host;
  /** What the host threw: a crash or a disk error. The engine must get it, even if the program catches everything. */
  #hostError: unknown = undefined;
  #lastReadingMicros = 0;
  readonly #durabilityWaits = new Map<number, (error?: DiskError) => void>();
  #lastWait = 0;
  readonly #waitingCalls = new Map<number, { readonly durationMicros: number; readonly call: () => void }>();
  #lastCall = 0;
  #lastStartedCall = 0;
  #busyThreads = 0;
  /** Number of synchronous syncs that have not ended. */
  #synchronousSyncs = 0;

  constructor(host: Host, options: GuestOptions) {
    this.#host = host;
    this.options = options;
    this.#bootMicros = host.clock.monotonic();
    this.topLevelCalls = new TopLevelCalls(options.file);
    this.timers = new GuestTimers(this);
    this.process = createProcess(this);
    this.mask = this.probe.maskSecrets(this.process.env);
    this.console = createConsole(this);
  }

  get isDead(): boolean {
    return this.exitCode !== undefined;
  }

  get hostName(): string {
    return this.options.hostNames[this.#host.id]!;
  }

  get resolvesNames(): boolean {
    return this.#host.resolvesNames !== false;
  }

  get probe(): RuntimeProbe {
    return this.#host.probe as RuntimeProbe;
  }

  get nodeId(): number {
    return this.#host.id;
  }

  /**
   * Handles an event of the node. `body` calls `enter` to run code of the process. Throws what the host threw meanwhile,
   * and ends the program if the process has ended.
   */
  handleEvent(host: Host, body: () => void): void {
    this.#host = host;
    try {
      if (!this.isDead) body();
      if (!this.isDead && !this.#hasWork()) this.#endIdle();
    } catch (error) {
      if (!(error instanceof ProcessEnded)) throw error;
    }
    if (this.#hostError !== undefined) throw this.#hostError;
  }

  /** Runs `body` as code of this process, and then all ticks and promise reactions that follow from it. */
  enter(body: () => void): void {
    const before = current;
    // oxlint-disable-next-line typescript/no-this-alias -- not an alias: says whose code is running
    current = this;
    if (!this.isDead) this.changes.show();
    try {
      if (!this.isDead) body();
    } catch (error) {
      this.fail(error, 'uncaughtException');
    }
    this.#drain();
    current = before;
  }

  #drain(): void {
    for (;;) {
      try {
        runTicksAndReactions();
        this.busyLoops.checkReactions();
        return;
      } catch (error) {
        // Only Node's own handler resets the stack of async ids. It calls the listener of the realm, which calls `fail`.
        handleFatalError(error, false);
      }
    }
  }

  /** Uses the host. The process ends if the host throws. */
  use<Result>(call: (host: Host) => Result): Result {
    if (this.isDead) throw new ProcessEnded();
    try {
      return call(this.#host);
    } catch (error) {
      this.#hostError = error;
      this.exitCode = 1;
      throw new ProcessEnded();
    }
  }

  /** Handles an error that the program did not catch. It ends the process, unless the program has a listener. */
  fail(error: unknown, origin: 'uncaughtException' | 'unhandledRejection', promise?: Promise<unknown>): void {
    if (this.isDead || error instanceof ProcessEnded) return;
    try {
      if (origin === 'unhandledRejection' && this.process.emit(origin, error, promise)) return;
      if (this.process.emit('uncaughtException', error, origin)) return;
    } catch (errorOfListener) {
      if (!(errorOfListener instanceof ProcessEnded)) this.#endWithError(7, errorOfListener, 'uncaught');
      return;
    }
    this.#endWithError(1, error, origin === 'unhandledRejection' ? 'unhandled rejection:' : 'uncaught');
  }

  #endWithError(code: number, error: unknown, origin: string): void {
    const placed = error instanceof Error ? withPlace(error) : error;
    const description = `${origin} ${placed instanceof Error ? `${placed.name}: ${placed.message}` : inspect(placed)}`;
    this.note(() => description);
    this.uncaught = { error: placed, description };
    this.end(code);
  }

  /** Ends the process, after its `exit` listeners. */
  end(code: number): void {
    if (this.isDead || this.#isExiting) return;
    this.#isExiting = true;
    this.process.exitCode = code;
    try {
      this.process.emit('exit', code);
    } catch {
      // As in Node.js, nothing can stop the exit any more.
    }
    this.exitCode ??= Number(this.process.exitCode);
  }

  /** Ends the process without its `exit` listeners, because its node has crashed or the run is over. */
  dispose(): void {
    this.exitCode ??= 137;
    this.changes.dispose();
    for (const handle of this.handles) handle.dispose?.();
    this.handles.clear();
  }

  #hasWork(): boolean {
    if (this.timers.hasReferenced || this.#durabilityWaits.size + this.#waitingCalls.size > 0) return true;
    for (const handle of this.handles) if (handle.keepsRunning) return true;
    return false;
  }

  /** Nothing is left that could run. The program gets a last chance to start something. */
  #endIdle(): void {
    this.enter(() => this.process.emit('beforeExit', this.process.exitCode ?? 0));
    if (this.#hasWork()) return;
    this.hasRunOutOfWork = true;
    if (this.isLoading) this.note(() => 'Warning: the program waits for a top-level await that cannot end');
    this.enter(() => this.end(Number(this.process.exitCode ?? (this.isLoading ? UNSETTLED_AWAIT : 0))));
  }

  // Time. Each reading is later than the one before, so that a loop that polls the clock ends.

  /** The monotonic clock of the node at the current event. For barksim itself: no program notices this reading. */
  get eventMicros(): number {
    return this.#host.clock.monotonic();
  }

  /** Microseconds on the monotonic clock of the node. */
  monotonicMicros(): number {
    const now = this.#host.clock.monotonic();
    this.#lastReadingMicros = Math.max(now, this.#lastReadingMicros + 1);
    return this.#lastReadingMicros;
  }

  /** Microseconds since 1970. */
  wallMicros(): number {
    const { clock } = this.#host;
    return EPOCH_MICROS + clock.wall() + this.monotonicMicros() - clock.monotonic();
  }

  get uptimeMicros(): number {
    return this.monotonicMicros() - this.#bootMicros;
  }

  randomUint32(): number {
    return this.use((host) => host.random.next()) >>> 0;
  }

  // The thread pool.

  /** Runs a system call in a thread of the pool, where it takes this long. Until then, the process does not end. */
  callInThread(durationMicros: number, call: () => void): void {
    this.#lastCall += 1;
    this.#waitingCalls.set(this.#lastCall, { durationMicros, call });
    this.#startCalls();
  }

  #startCalls(): void {
    while (this.#busyThreads < THREADS && this.#lastStartedCall < this.#lastCall) {
      this.#busyThreads += 1;
      this.#lastStartedCall += 1;
      const timer: SystemCallTimer = { type: 'system-call', call: this.#lastStartedCall };
      const { durationMicros } = this.#waitingCalls.get(timer.call)!;
      this.use((host) => host.after(durationMicros, timer));
    }
  }

  onSystemCall(id: number): void {
    const { call } = this.#waitingCalls.get(id)!;
    this.#waitingCalls.delete(id);
    this.#busyThreads -= 1;
    this.#startCalls();
    this.enter(call);
  }

  // Durability.

  /** Calls back once all earlier writes are durable, or with an error if their sync fails. */
  whenDurable(callback: (error?: DiskError) => void): void {
    this.#lastWait += 1;
    this.#durabilityWaits.set(this.#lastWait, callback);
    const timer: DurabilityTimer = { type: 'durable', wait: this.#lastWait };
    this.use((host) => host.whenDurable(timer));
  }

  onDurable(wait: number): void {
    const callback = this.#durabilityWaits.get(wait);
    this.#durabilityWaits.delete(wait);
    if (callback !== undefined) this.enter(callback);
  }

  onSyncFailed(error: DiskError): void {
    this.hasDiskFault = true;
    const callbacks = [...this.#durabilityWaits.values()];
    this.#durabilityWaits.clear();
    for (const callback of callbacks) this.enter(() => callback(error));
  }

  /**
   * Acts as if the program had waited until all earlier writes are durable: until then, nothing is sent, and no later
   * write becomes durable. If the sync fails, the program gets the error too late to catch it.
   */
  syncWithoutWaiting(): void {
    this.#synchronousSyncs += 1;
    this.use(({ disk }) => disk.barrier());
    this.whenDurable((error) => {
      this.#synchronousSyncs -= 1;
      if (error !== undefined) throw fileError('EIO', 'fsync', {}, error);
    });
  }

  send(to: NodeId, message: Typed): void {
    this.countTransfer(message);
    this.use((host) => (this.#synchronousSyncs > 0 ? host.sendWhenDurable(to, message) : host.send(to, message)));
  }

  /** Counts a message that the process sends or receives, unless only the operating system sees it. */
  countTransfer({ type }: Typed): void {
    if (type === 'data' || type === 'udp') this.probe.countAction();
  }

  // Output.

  /** Returns a copy of the exposed values. */
  readExposed(): Readonly<Record<string, unknown>> {
    // oxlint-disable-next-line typescript/no-this-alias -- not an alias: says whose code is running
    exposing = this;
    this.changes.show();
    try {
      return Object.fromEntries(
        [...this.exposed].map(([name, { read, locate }]) => [
          name,
          checkArguments(locate, () => copyData(read(), `exposed.${name}`)),
        ]),
      );
    } finally {
      exposing = null;
    }
  }

  /** Adds output to the trace, with the line of the program that wrote it. */
  print(text: string, isDetail = false): void {
    if (!isDetail) this.lastOutput.add(text);
    this.note(() => {
      const line = locateCaller(currentStack());
      return line === undefined ? text : `${text} (${line})`;
    }, isDetail);
    // As after `main().catch(console.error)`, or in a route of Express.
    if (/AssertionError( \[\w+\])?: /.test(text)) this.reportAssertion(text);
  }

  /** Reports an assertion that has failed without ending the process. */
  reportAssertion(text: string): void {
    if (this.options.isOn?.('process/assertions') === true)
      this.probe.always(
        false,
        'process/assertions',
        'no assertion fails (disable this rule if the program checks its input with assert)',
        `${this.hostName}: ${describeOutput(text)}`,
      );
  }

  note(text: () => string, isDetail = false): void {
    if (!this.isDead) this.#host.probe.note(() => inOneLine(text()), isDetail);
  }
}
