/**
 * One life of a simulated process or worker thread, from its start until it exits or its node crashes, and its event loop.
 *
 * Ticks and promise reactions run in Node's own queues. Everything else is an event of the engine: a message, the timers
 * that are due, the immediates, the end of a system call. The model leaves out:
 *
 * - The time that code takes, which would depend on the real machine. Only code that polls the clock holds up its process
 *   (`guest-stalls.ts`). The fault `pause` stands for other code that blocks the event loop.
 * - Parallel threads, because a run has one. Worker threads take turns between events. Calls on files wait in
 *   `thread-pool.ts`. Compression and cryptography do their work at once, and call back from there, as soon for much work
 *   as for little.
 * - Blocking, because the thread runs all other nodes too. Synchronous calls on files take no time, and `guest-syncs.ts`
 *   holds back the effects of the code after `fsyncSync`.
 * - Limits of memory, and callbacks of the garbage collector. The real heap is not deterministic.
 */
import { inspect, stripVTControlCharacters } from 'node:util';
import {
  checkArguments,
  copyDataAndBytes,
  textAt,
  type Host,
  type NodeId,
  type PlacedNote,
  type RuntimeProbe,
  type Typed,
} from '@barksim/sim-core';
import type { Inside } from '../inside.ts';
import { OwnChanges } from '../isolation/own-changes.ts';
import { endsSoon, handleFatalError, runTicksAndReactions } from '../node-internals/ticks.ts';
import { currentStack, inOneLine, mapFiles, partsOfError, placeInStack, withPlace } from '../source-positions.ts';
import { BusyLoops } from './busy-loops.ts';
import { createConsole } from './console.ts';
import { findCurrentGuest, setCurrentGuest, setExposingGuest } from './current-guest.ts';
import { Descriptors } from './descriptors.ts';
import type { Device } from './device.ts';
import { GuestBlocking } from './guest-blocking.ts';
import { GuestClock } from './guest-clock.ts';
import type { GuestListener } from './guest-listener.ts';
import type { GuestMachine } from './guest-machine.ts';
import type { GuestOptions } from './guest-options.ts';
import { GuestStalls } from './guest-stalls.ts';
import { GuestSyncs } from './guest-syncs.ts';
import { GuestTimers } from './guest-timers.ts';
import { Jitter } from './jitter.ts';
import { ProcessEnded } from './process-ended.ts';
import { createProcess, type GuestProcess } from './process/process-object.ts';
import { HIDDEN_FILE, Project, WORKING_DIRECTORY } from './project.ts';
import { ThreadPool } from './thread-pool.ts';
import { TopLevelCalls } from './top-level-calls.ts';

/** Something that may keep a process running, such as a socket or a listening server. */
export interface GuestHandle {
  readonly keepsRunning: boolean;
  /** Its name in `process.getActiveResourcesInfo`. */
  readonly resource?: string;
  readonly hasDescriptor?: boolean;
  /** Frees native memory, and tells other guests of the end. */
  dispose?(): void;
}

/** The globals that differ between processes. */
export interface GuestGlobals extends Pick<
  typeof globalThis,
  'console' | 'crypto' | 'fetch' | 'navigator' | 'performance' | 'PerformanceObserver'
> {
  readonly [name: string]: unknown;
}

/** Exit code of a process whose top-level await cannot end, as in Node.js. */
export const UNSETTLED_AWAIT = 13;

/** The same after an error in a listener for `uncaughtException`. */
const FAILED_HANDLER = 7;

export class Guest {
  readonly machine: GuestMachine;
  /** The main thread of its process. That is the guest itself, unless it is a worker thread. */
  readonly mainThread: Guest;
  readonly pid: number;
  readonly options: GuestOptions;
  readonly project: Project;
  readonly clock: GuestClock;
  readonly timers: GuestTimers;
  readonly jitter: Jitter;
  readonly stalls = new GuestStalls(this);
  readonly blocking = new GuestBlocking(this);
  readonly threadPool = new ThreadPool(this);
  readonly syncs = new GuestSyncs(this);
  readonly process: GuestProcess;
  /** Masks credentials in data that a report shows. */
  readonly mask: <T>(value: T) => T;
  readonly console: Console;
  listener: GuestListener;
  /** Set once the builtin modules exist. */
  globals: GuestGlobals | undefined = undefined;
  /** Everything that keeps the process running besides timers. */
  readonly handles = new Set<GuestHandle>();
  readonly descriptors: Descriptors;
  readonly topLevelCalls: TopLevelCalls;
  readonly busyLoops = new BusyLoops(this);
  readonly changes: OwnChanges;
  /** Functions that return what the program shows to the scenario, by name. */
  readonly exposed = new Map<string, { read(): unknown; locate(): string | undefined }>();
  /** Set once the program has loaded `barksim/inside`. */
  inside: Inside | undefined = undefined;
  /** Set once the program has called its device. */
  device: Device | undefined = undefined;
  /** They run after its end, as code of no process. They do not run if the whole machine ends. */
  readonly onEnd: (() => void)[] = [];
  /** Undefined while the process runs. */
  exitCode: number | undefined = undefined;
  /** Set if a signal has ended the process. */
  signal: string | undefined = undefined;
  /** Gets uncaught errors in place of the listeners. */
  captureException: ((error: unknown) => void) | undefined = undefined;
  /** Returns whether a domain has taken an uncaught error, or that of a rejected promise. */
  catchInDomain: ((error: unknown, rejected?: object) => boolean) | undefined = undefined;
  /** The permissions that new files do not get. That of the main thread counts. */
  umask: number;
  /** Whether code of this guest is on the stack. */
  isRunning = false;
  /** Set if an error ended the process that nothing caught. `error` is `thrown` with its place in the source. */
  uncaught: { readonly error: unknown; readonly thrown: unknown; readonly description: string } | undefined = undefined;
  /** Set if that error is the rejection of this promise. */
  rejected: Promise<unknown> | undefined = undefined;
  /** Whether the program file is still being evaluated, for example because of a top-level await. */
  isLoading = false;
  /** The server that must accept connections before the program starts. */
  waitsFor: string | undefined = undefined;
  /** Whether the process has ended by itself, without a call of `process.exit`. */
  hasRunOutOfWork = false;
  #isExiting = false;
  /** Set while the `exit` listeners wait for the end of the promise reactions. */
  #isExitPostponed = false;
  #workingDirectory = WORKING_DIRECTORY;
  /** Undefined for the main process of the machine, which uses the host of the node. */
  readonly #host: Host | undefined;

  constructor(machine: GuestMachine, options: GuestOptions, mainThread?: Guest) {
    const { host } = machine;
    this.machine = machine;
    this.mainThread = mainThread ?? this;
    this.pid = mainThread?.pid ?? machine.choosePid();
    this.#host = machine.lives.length === 0 ? undefined : machine.tasks.createHost(this);
    this.options = options;
    this.changes = new OwnChanges(options.createDevice !== undefined);
    this.descriptors = mainThread?.descriptors ?? new Descriptors(this);
    this.umask = options.child?.parent.mainThread.umask ?? 0o022;
    this.project = new Project(options, (file, remedy) => this.#reportHidden(file, remedy));
    const findStall = (dateMicros: number | undefined): number =>
      this.isRunning ? (this.listener.stallMicros?.(dateMicros) ?? 0) : 0;
    this.clock = new GuestClock(host.clock, findStall, options.startDateMillis);
    this.topLevelCalls = new TopLevelCalls(options.file);
    this.jitter = new Jitter(host.random);
    this.timers = new GuestTimers(this);
    this.process = createProcess(this);
    this.mask = this.probe.maskSecrets(this.process.env);
    this.console = createConsole(this);
    this.listener = options.createListener?.(this) ?? {};
  }

  get isDead(): boolean {
    return this.exitCode !== undefined;
  }

  /** All threads of a process have the same one. */
  get workingDirectory(): string {
    return this.mainThread.#workingDirectory;
  }

  set workingDirectory(directory: string) {
    this.mainThread.#workingDirectory = directory;
  }

  get hostName(): string {
    return this.options.hostNames[this.machine.host.id]!;
  }

  get resolvesNames(): boolean {
    return this.machine.host.resolvesNames !== false;
  }

  get probe(): RuntimeProbe {
    return this.machine.host.probe as RuntimeProbe;
  }

  get nodeId(): number {
    return this.machine.host.id;
  }

  /** Handles an event. `body` calls `enter` to run code of the process. Ends the process if it has nothing left to do. */
  handleEvent(body: () => void): void {
    if (this.blocking.isBlocked) return this.blocking.park(body);
    try {
      if (!this.isDead) this.stalls.release();
      if (!this.isDead) body();
      if (!this.isDead) this.listener.beforeEffect?.();
      if (!this.isDead) this.stalls.endEvent();
      if (!this.isDead && !this.#hasWork()) this.#endIdle();
    } catch (error) {
      if (!(error instanceof ProcessEnded)) throw error;
    } finally {
      this.listener.onEventEnd?.();
    }
  }

  /** The same for an event from outside of its thread, such as a message. */
  handleInput(body: () => void): void {
    this.handleEvent(() => {
      this.busyLoops.reset();
      this.timers.beginPoll();
      if (!this.isDead) body();
    });
  }

  /** Runs `body` as code of this process, and then all ticks and promise reactions that follow from it. */
  enter(body: () => void): void {
    if (this.blocking.isBlocked) return this.blocking.park(() => this.enter(body));
    const before = findCurrentGuest();
    setCurrentGuest(this);
    this.isRunning = true;
    try {
      if (!this.isDead) this.changes.show();
      try {
        if (!this.isDead) body();
      } catch (error) {
        this.fail(error, 'uncaughtException');
      }
      this.#drain();
      if (before !== this && this.#isExitPostponed) this.#resumeExit();
    } finally {
      // Also if a program has broken the code of barksim. Later runs would take its process for the current one.
      if (before !== this) {
        this.isRunning = false;
        setCurrentGuest(before);
      }
    }
    if (before !== this) before?.changes.show();
  }

  #drain(): void {
    for (;;) {
      try {
        runTicksAndReactions();
        this.busyLoops.checkReactions();
        return;
      } catch (error) {
        // Calls the listener of the realm, which calls `fail`.
        handleFatalError(error, false);
      }
    }
  }

  /** Uses the host. The process ends if the host throws. */
  use<Result>(call: (host: Host) => Result): Result {
    if (this.isDead) throw new ProcessEnded();
    return this.machine.use(call, this.#host);
  }

  /** Handles an error that the program did not catch. It ends the process, unless the program has a listener. */
  fail(error: unknown, origin: 'uncaughtException' | 'unhandledRejection', promise?: Promise<unknown>): void {
    if (this.isDead || error instanceof ProcessEnded) return;
    try {
      if (promise !== undefined && this.catchInDomain?.(error, promise) === true) return;
      if (origin === 'unhandledRejection' && this.process.emit(origin, error, promise)) return;
      this.process.emit('uncaughtExceptionMonitor', error, origin);
      if (this.catchInDomain?.(error) === true) return;
      if (this.captureException !== undefined) return this.captureException(error);
      if (this.process.emit('uncaughtException', error, origin)) return;
    } catch (errorOfListener) {
      if (!(errorOfListener instanceof ProcessEnded))
        this.#endWithError(this.mainThread === this ? FAILED_HANDLER : 1, errorOfListener, 'uncaught');
      return;
    }
    if (this.uncaught === undefined) this.rejected = promise;
    this.#endWithError(1, error, origin === 'unhandledRejection' ? 'unhandled rejection:' : 'uncaught');
  }

  #endWithError(code: number, error: unknown, origin: string): void {
    const toHost = (file: string): string => this.project.toHost(file);
    const parts = error instanceof Error ? { name: error.name, ...partsOfError(error, toHost) } : undefined;
    const placed = parts === undefined ? error : withPlace(error as Error, parts);
    const text = `${origin} ${stripVTControlCharacters(parts ? `${parts.name}: ${parts.message}` : inspect(error))}`;
    const description = textAt(text, parts?.place);
    // The parent decides whether to print the error.
    const isDetail = this.mainThread !== this || this.options.child?.stdio[2] !== undefined;
    this.noteAt(() => ({ text, place: parts?.place, problem: description }), isDetail);
    if (!isDetail && !this.isDead) this.listener.onUncaughtPrinted?.(description);
    this.uncaught ??= { error: placed, thrown: error, description };
    // As in Node.js, no `exit` listener runs after an error of the last resort.
    if (code === FAILED_HANDLER) this.#isExiting = true;
    this.end(code);
  }

  /** Ends the process, after its `exit` listeners. If one of them calls this, the others do not run. */
  end(code: number | undefined): void {
    if (this.isDead) return;
    if (code !== undefined) this.process.exitCode = code;
    const hasListeners = !this.#isExiting && this.process.listenerCount('exit') > 0;
    this.#isExiting = true;
    // A listener may wait for another thread, which cannot run inside of a promise reaction of this one.
    this.#isExitPostponed = hasListeners && this.#hasOtherThreads();
    if (this.#isExitPostponed) this.exitCode = this.process.exitCode ?? 0;
    else this.#exit(hasListeners);
  }

  #hasOtherThreads(): boolean {
    return this.machine.lives.some(({ guest }) => guest !== this && guest.mainThread === this.mainThread);
  }

  #resumeExit(): void {
    this.#isExitPostponed = false;
    this.exitCode = undefined;
    this.#exit(true);
    this.#drain();
  }

  #exit(hasListeners: boolean): void {
    try {
      if (hasListeners) this.process.emit('exit', this.process.exitCode ?? 0);
    } catch (error) {
      this.fail(error, 'uncaughtException');
    }
    if (!this.isDead) this.stalls.release();
    this.exitCode ??= this.process.exitCode ?? 0;
  }

  /** Ends the process after its code was terminated. Its ticks and promise reactions must not run after the simulation. */
  endTerminated(): void {
    this.exitCode ??= 137;
    do handleFatalError(new ProcessEnded(), false);
    while (!endsSoon(() => this.#drain()));
  }

  /** Ends the process without its `exit` listeners, because its node has crashed or the run is over. */
  dispose(): void {
    this.topLevelCalls.stop();
    this.exitCode ??= 137;
    this.changes.dispose();
    this.listener.onDispose?.();
    for (const handle of this.handles) handle.dispose?.();
    this.handles.clear();
  }

  #hasWork(): boolean {
    if (this.blocking.keepsRunning) return true;
    if (this.timers.hasReferenced || this.syncs.keepsRunning || this.threadPool.keepsRunning) return true;
    for (const handle of this.handles) if (handle.keepsRunning) return true;
    return false;
  }

  /** Nothing is left that could run. The program gets a last chance to start something. */
  #endIdle(): void {
    this.enter(() => this.process.emit('beforeExit', this.process.exitCode ?? 0));
    if (this.#hasWork()) return;
    this.hasRunOutOfWork = true;
    if (this.isLoading) this.note(() => 'Warning: the program waits for a top-level await that cannot end');
    this.enter(() => this.end(this.process.exitCode ?? (this.isLoading ? UNSETTLED_AWAIT : undefined)));
  }

  randomUint32(): number {
    return this.use((host) => host.random.next()) >>> 0;
  }

  send(to: NodeId, message: Typed): void {
    this.listener.beforeEffect?.();
    this.countTransfer(message);
    if (message.type === 'data' || message.type === 'udp') this.machine.exposedQueue.noteSend();
    // The message may follow from one that a blocked process has sent to this one.
    const isBlocked = this.machine.lives.some(({ guest }) => guest.syncs.isBlocked);
    this.stalls.send(() => {
      // With a clean disk, the message overtakes the notice that the syncs have ended.
      if (isBlocked && this.probe.isDiskClean()) this.machine.exposedQueue.endAllSyncs();
      this.use((host) => (isBlocked ? host.sendWhenDurable(to, message) : host.send(to, message)));
    });
  }

  /** Counts a message that the process sends or receives, unless only the operating system sees it. */
  countTransfer({ type }: Typed): void {
    if (type === 'data' || type === 'udp') this.probe.countAction();
  }

  /** Returns a copy of the exposed values. */
  readExposed(): Readonly<Record<string, unknown>> {
    setExposingGuest(this);
    this.changes.show();
    try {
      return Object.fromEntries(
        [...this.exposed].map(([name, { read, locate }]) => [
          name,
          checkArguments(locate, () => copyDataAndBytes(read(), `exposed.${name}`)),
        ]),
      );
    } finally {
      setExposingGuest(null);
    }
  }

  /** Adds output to the trace, without its colors, and with the line of the program that wrote it. */
  print(output: string, isDetail = false): void {
    // Code that catches ProcessEnded would not have run in Node.js.
    if (this.isDead) return;
    const text = mapFiles(stripVTControlCharacters(output), (file) => this.project.toHost(file));
    this.probe.searchForSecrets(text);
    // The process of a device only passes on the output of another program.
    this.noteAt(
      () => ({ text, place: this.device === undefined ? placeInStack(currentStack()) : undefined }),
      isDetail,
    );
    this.listener.onOutput?.(text, isDetail);
  }

  /** Adds a note about a line of the program. */
  noteAt(create: () => Omit<PlacedNote, 'type'>, isDetail = false): void {
    if (this.isDead) return;
    const fact = (): PlacedNote => {
      const note = create();
      return { type: 'placed-note', ...note, text: inOneLine(note.text).trimEnd() };
    };
    this.probe.tell(fact, ({ text, place }) => textAt(text, place), isDetail);
  }

  note(text: () => string, isDetail = false): void {
    if (!this.isDead) this.machine.host.probe.note(() => inOneLine(text()), isDetail);
  }

  #reportHidden(file: string, remedy: string): void {
    const hint = `${file} (not in git: if the program needs it, ${remedy})`;
    this.note(() => `barksim refused reading ${hint}`);
    this.probe.sometimes(HIDDEN_FILE + hint);
  }
}
