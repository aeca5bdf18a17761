/**
 * A guest is one instance of a simulated process or worker thread, including its event loop. It lasts until it exits or
 * its node crashes.
 *
 * Ticks and promise reactions run in Node's own queues. Everything else is an engine event: a message, due timers,
 * immediates or a completed system call. The model leaves out:
 *
 * - CPU time, which would depend on the real machine. Only code that polls the clock stalls its process (see
 *   `guest-stalls.ts`). Use the `pause` fault to model other code that blocks the event loop.
 * - Parallelism, because a run is single-threaded. Worker threads take turns between events, and file system calls wait
 *   in `thread-pool.ts`. Compression and cryptography do their work immediately and call back through that pool, after
 *   a delay that doesn't depend on the amount of work.
 * - Blocking, because the same thread runs all the other nodes. Synchronous file system calls take no time, and
 *   `guest-syncs.ts` holds back the effects of code that follows `fsyncSync`.
 * - Memory limits and garbage collection callbacks, because the real heap isn't deterministic.
 */
import type { EventEmitter } from 'node:events';
import { inspect, stripVTControlCharacters } from 'node:util';
import {
  checkArguments,
  copyDataAndBytes,
  textAt,
  type Host,
  type NodeId,
  type PlacedNote,
  type SourcePlace,
  type RuntimeProbe,
  type Typed,
} from '@barksim/sim-core';
import type { Inside } from '../inside.ts';
import { OwnChanges } from '../isolation/own-changes.ts';
import { contextFrames, endsSoon, resetAsyncScopes, runTicksAndReactions } from '../node-internals/ticks.ts';
import { HIDDEN_SETTINGS } from '../paths/visibility.ts';
import { currentStack, inOneLine, partsOfError, placeInStack, withHostPaths, withPlace } from '../source-positions.ts';
import { TcpStack } from '../tcp/tcp-stack.ts';
import { UdpStack } from '../udp/udp-stack.ts';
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
import { HostNames } from './host-names.ts';
import { Jitter } from './jitter.ts';
import { ProcessEnded } from './process-ended.ts';
import { createProcess, type GuestProcess } from './process/process-object.ts';
import { HIDDEN_FILE, Project, WORKING_DIRECTORY } from './project.ts';
import { ThreadPool } from './thread-pool.ts';
import { TopLevelCalls } from './top-level-calls.ts';

const SEND_BUFFER_BYTES = 128 * 1_024;

/** Something that may keep a process running, such as a socket or a listening server. */
export interface GuestHandle {
  readonly keepsRunning: boolean;
  /** The name under which `process.getActiveResourcesInfo` lists this handle. */
  readonly resource?: string;
  readonly hasDescriptor?: boolean;
  /** Called when the handle's process exits, to free native memory or close channels to other processes. */
  dispose?(): void;
}

/** The globals that differ between processes, keyed by name. */
export type GuestGlobals = Readonly<Record<string, any>>;

/** Node's exit code for a top-level await that never settles. */
export const UNSETTLED_AWAIT = 13;

/** Node's exit code when an `uncaughtException` listener throws. */
const FAILED_HANDLER = 7;

export class Guest {
  readonly machine: GuestMachine;
  /** The process's main thread. This is `this`, except in a worker thread. */
  readonly mainThread: Guest;
  readonly pid: number;
  readonly options: GuestOptions;
  readonly project: Project;
  readonly clock: GuestClock;
  readonly timers: GuestTimers;
  readonly jitter: Jitter;
  readonly tcp: TcpStack;
  readonly udp = new UdpStack(this);
  readonly hostNames = new HostNames(this);
  readonly stalls = new GuestStalls(this);
  readonly blocking = new GuestBlocking(this);
  readonly threadPool = new ThreadPool(this);
  readonly syncs = new GuestSyncs(this);
  readonly process: GuestProcess;
  /** Masks credentials in data that will appear in a report. */
  readonly mask: <T>(value: T) => T;
  readonly console: Console;
  listener: GuestListener;
  /** This process's own `console`, `fetch` and similar globals. Undefined until its built-in modules are created. */
  globals: GuestGlobals | undefined = undefined;
  /** Returns this process's own instance of a built-in module, such as `net`. Set when its program starts. */
  getBuiltin!: (name: string) => any;
  /** Everything that keeps the process running besides timers. */
  readonly handles = new Set<GuestHandle>();
  readonly descriptors: Descriptors;
  readonly topLevelCalls: TopLevelCalls;
  readonly busyLoops = new BusyLoops(this);
  readonly changes: OwnChanges;
  /** The callbacks that the program registered with `expose`, keyed by name. */
  readonly exposed = new Map<string, { read(): unknown; locate(): string | undefined }>();
  /** This process's instance of `barksim/inside`, created when the program first imports it. */
  inside: Inside | undefined = undefined;
  /** The program's link to a real server, created on first use. */
  device: Device | undefined = undefined;
  /** Cleanup callbacks for when this process or thread exits. They are skipped if the whole machine goes down. */
  readonly onEnd: (() => void)[] = [];
  /** Undefined while the process is running. */
  exitCode: number | undefined = undefined;
  signal: string | undefined = undefined;
  /** If set, receives uncaught errors instead of the `uncaughtException` listeners. */
  captureException: ((error: unknown) => void) | undefined = undefined;
  /** The permission bits to clear on new files. Only the main thread's value is used. */
  umask: number;
  /** Set by `dns.setDefaultResultOrder`. Each thread has its own value. */
  dnsOrder: 'verbatim' | 'ipv4first' | 'ipv6first' = 'verbatim';
  /** Whether this process's or thread's code is on the call stack. */
  isRunning = false;
  /** The uncaught error that killed the process, if any. `thrown` is the original, and `error` adds its location. */
  uncaught:
    | {
        readonly error: unknown;
        readonly thrown: unknown;
        readonly description: string;
        readonly place?: SourcePlace | undefined;
      }
    | undefined = undefined;
  /** Advice about a private settings file that the process has looked for. */
  settingsHint: string | undefined = undefined;
  /** The rejected promise, if `uncaught` came from an unhandled rejection. */
  rejected: Promise<unknown> | undefined = undefined;
  /** Whether the program file is still being evaluated, for example because of a top-level await. */
  isLoading = false;
  /** The server that must accept connections before the program starts. */
  waitsFor: string | undefined = undefined;
  /** Whether the process exited because its event loop was empty, rather than through `process.exit`. */
  hasRunOutOfWork = false;
  /** Once set, ticks are dropped and `process.exit` skips the listeners. A canceled exit leaves it set. */
  isExiting = false;
  /** Whether `end` is running the `exit` listeners. The thread can't be suspended, because it has no later event. */
  isInLastListeners = false;
  /** Set while the `exit` listeners are waiting for promise reactions to finish. */
  #isExitPostponed = false;
  #workingDirectory = WORKING_DIRECTORY;
  /** A `Host` whose timers are routed to this thread. Undefined for the main process, which uses the node's own. */
  readonly #host: Host | undefined;

  constructor(machine: GuestMachine, options: GuestOptions, mainThread?: Guest) {
    const { host } = machine;
    this.machine = machine;
    this.mainThread = mainThread ?? this;
    this.pid = mainThread?.pid ?? machine.choosePid();
    this.#host = machine.guests.length === 0 ? undefined : machine.tasks.createHost(this);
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
    this.tcp = new TcpStack(this);
  }

  get isDead(): boolean {
    return this.exitCode !== undefined;
  }

  /** The working directory, which all of a process's threads share. */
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

  /** A real server has its own send buffers, and whatever leaves those must outlive the process that forwards it. */
  get sendBufferBytes(): number {
    return this.device === undefined ? SEND_BUFFER_BYTES : Infinity;
  }

  get nodeId(): number {
    return this.machine.host.id;
  }

  /** Handles an event, and exits if no work is left afterward. `body` must call `enter` to run the process's code. */
  handleEvent(body: () => void): void {
    if (this.blocking.isBlocked) return this.blocking.park(body);
    try {
      if (!this.isDead) this.stalls.release();
      if (!this.isDead) this.timers.wakeUp();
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

  /** Like `handleEvent`, for input from outside the thread, such as a message. */
  handleInput(body: () => void): void {
    this.handleEvent(() => {
      this.busyLoops.reset();
      this.timers.beginPoll();
      if (!this.isDead) body();
    });
  }

  /** Runs `body` inside this process, followed by all the ticks and promise reactions that it triggers. */
  enter(body: () => void): void {
    if (this.blocking.isBlocked) return this.blocking.park(() => this.enter(body));
    const before = findCurrentGuest();
    const frame = contextFrames().current();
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
      // `enterWith` and errors in ticks leave their async context behind, where the next event would inherit it.
      contextFrames().set(frame);
      // Switch back even after an exception. Otherwise, this process would still be the current one in later runs.
      if (before !== this) {
        this.isRunning = false;
        setCurrentGuest(before);
      }
    }
    if (before !== this) before?.changes.show();
  }

  #drain(): void {
    while (!this.runTicks());
  }

  /** Runs the queued ticks and promise reactions. If a tick throws, handles its error and returns false. */
  runTicks(): boolean {
    try {
      runTicksAndReactions();
      this.busyLoops.checkReactions();
      return true;
    } catch (error) {
      this.fail(error, 'uncaughtException');
      resetAsyncScopes();
      return false;
    }
  }

  /** Calls the engine through the node's `Host`. If the call throws, the process is terminated. */
  use<Result>(call: (host: Host) => Result): Result {
    if (this.isDead) throw new ProcessEnded();
    return this.machine.use(call, this.#host);
  }

  /** Handles an uncaught error, which terminates the process unless the program has a listener for it. */
  fail(error: unknown, origin: 'uncaughtException' | 'unhandledRejection', promise?: Promise<unknown>): void {
    if (this.isDead || error instanceof ProcessEnded) return;
    try {
      if ((promise as { domain?: EventEmitter } | undefined)?.domain?.emit('error', error) === true) return;
      if (origin === 'unhandledRejection' && this.process.emit(origin, error, promise)) return;
      this.process.emit('uncaughtExceptionMonitor', error, origin);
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

  /** Ends the process without an `uncaughtException` event, as Node.js does after an error in an async hook. */
  failFatally(error: unknown): void {
    if (!this.isDead && !(error instanceof ProcessEnded)) this.#endWithError(1, error, 'uncaught');
  }

  /** Whether errors go to a parent, which decides whether to print them. */
  get #reportsToParent(): boolean {
    return this.mainThread !== this || this.options.child?.stdio[2] !== undefined;
  }

  #endWithError(code: number, thrown: unknown, origin: string): void {
    const { summary, place, ...errors } = this.#readThrown(thrown);
    const text = `${origin} ${stripVTControlCharacters(summary)}`;
    const description = textAt(text, place);
    const isDetail = this.#reportsToParent;
    this.noteAt(() => ({ text, place, problem: description }), isDetail);
    if (!isDetail && !this.isDead) this.listener.onUncaughtPrinted?.(description);
    this.uncaught ??= { ...errors, description, place };
    const keepsExitCode = this.isExiting && code !== FAILED_HANDLER;
    // As in Node.js, `exit` listeners are skipped if the `uncaughtException` listener itself threw.
    if (code === FAILED_HANDLER) this.isExiting = true;
    this.end(keepsExitCode ? (this.process.exitCode ?? (this.mainThread === this ? 1 : 0)) : code);
  }

  /** A getter or a proxy can throw while it's being read. Such a value is replaced with an ordinary error. */
  #readThrown(thrown: unknown) {
    try {
      if (!(thrown instanceof Error)) return { error: thrown, thrown, summary: inspect(thrown), place: undefined };
      const parts = { name: thrown.name, ...partsOfError(thrown, (file) => this.project.toHost(file)) };
      const summary = `${parts.name}: ${parts.message}`;
      return { error: withPlace(thrown, parts), thrown, summary, place: parts.place };
    } catch {
      const error = new Error('a value that throws when it is read');
      return { error, thrown: error, summary: error.message, place: undefined };
    }
  }

  /**
   * Runs the `exit` listeners and ends the process. If a listener calls this, the remaining ones are skipped. As in
   * Node.js, a listener's error cancels an exit by the program, and is thrown to the caller. We can't do that for a
   * program with worker threads, because its listeners run later.
   */
  end(code: number | undefined, by: 'program' | 'runtime' = 'runtime'): void {
    if (this.isDead) return;
    if (code !== undefined) this.process.exitCode = code;
    const hasListeners = !this.isExiting && this.process.listenerCount('exit') > 0;
    this.isExiting = true;
    // A listener might wait for another thread, which can't run while this one is inside a promise reaction.
    this.#isExitPostponed = hasListeners && this.#hasOtherThreads();
    if (this.#isExitPostponed) this.exitCode = this.process.exitCode ?? 0;
    else this.#exit(hasListeners, by);
  }

  #hasOtherThreads(): boolean {
    return this.machine.guests.some((guest) => guest !== this && guest.mainThread === this.mainThread);
  }

  #resumeExit(): void {
    this.#isExitPostponed = false;
    this.exitCode = undefined;
    this.#exit(true, 'runtime');
    this.#drain();
  }

  #exit(hasListeners: boolean, by: 'program' | 'runtime'): void {
    const wasInLastListeners = this.isInLastListeners;
    this.isInLastListeners = true;
    try {
      if (hasListeners) this.process.emit('exit', this.process.exitCode ?? 0);
    } catch (error) {
      if (by === 'program') throw error;
      this.fail(error, 'uncaughtException');
    } finally {
      this.isInLastListeners = wasInLastListeners;
    }
    if (!this.isDead) this.stalls.release();
    this.exitCode ??= this.process.exitCode ?? 0;
  }

  /**
   * Ends the process after its code was forcibly stopped, for example by a time limit. Drains its queues so that
   * nothing runs after the simulation.
   */
  endTerminated(): void {
    this.exitCode ??= 137;
    do resetAsyncScopes();
    while (!endsSoon(() => this.#drain()));
  }

  /** Ends the process without running its `exit` listeners, because its node crashed or the run is over. */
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

  /** Emits `beforeExit` once the event loop is empty, and exits unless that schedules more work. */
  #endIdle(): void {
    this.timers.wakeUp();
    this.enter(() => this.process.emit('beforeExit', this.process.exitCode ?? 0));
    if (this.#hasWork()) return;
    this.hasRunOutOfWork = true;
    if (this.isLoading) {
      this.note(
        () => 'Warning: the program is stuck on a top-level await that can never settle',
        this.#reportsToParent,
      );
      this.process.exitCode ||= UNSETTLED_AWAIT;
    }
    // Unlike `process.exit`, this always emits `exit`, and still runs the promise reactions that its listeners queue.
    this.isExiting = true;
    this.enter(() => this.process.emit('exit', this.process.exitCode ?? 0));
    this.enter(() => this.end(undefined));
  }

  randomUint32(): number {
    return this.use((host) => host.random.next()) >>> 0;
  }

  send(to: NodeId, message: Typed): void {
    this.listener.beforeEffect?.();
    this.countTransfer(message);
    if (message.type === 'data' || message.type === 'udp') this.machine.exposedQueue.noteSend();
    // Check the whole machine, because this message could be a reaction to one from a process that is still syncing.
    const isBlocked = this.machine.guests.some((guest) => guest.syncs.isBlocked);
    this.stalls.send(() => {
      // If there are no unsynced writes, the message would go out before we're notified that the syncs have finished.
      if (isBlocked && this.probe.isDiskClean()) this.machine.exposedQueue.endAllSyncs();
      this.use((host) => (isBlocked ? host.sendWhenDurable(to, message) : host.send(to, message)));
    });
  }

  /** Counts TCP data or a datagram as activity by the program. Control segments such as ACKs don't count. */
  countTransfer({ type }: Typed): void {
    if (type === 'data' || type === 'udp') this.probe.countAction();
  }

  /** Runs the program's `expose` callbacks and returns copies of their results. */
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

  /** Adds output to the trace, with colors stripped, along with the source line that wrote it. */
  print(output: string, isDetail = false): void {
    // Code that catches ProcessEnded would not have run in Node.js.
    if (this.isDead) return;
    if (!isDetail) this.listener.beforeEffect?.();
    const text = withHostPaths(stripVTControlCharacters(output), (file) => this.project.toHost(file));
    this.probe.searchForSecrets(text);
    // A real server's proxy process only relays that server's output, so its source lines aren't useful.
    this.noteAt(
      () => ({ text, place: this.device === undefined ? placeInStack(currentStack()) : undefined }),
      isDetail,
    );
    this.listener.onOutput?.(text, isDetail);
  }

  /** Adds a note to the trace, attached to a source line. */
  noteAt(create: () => Omit<PlacedNote, 'type'>, isDetail = false): void {
    if (this.isDead) return;
    const fact = (): PlacedNote => {
      const note = create();
      return { type: 'placed-note', ...note, text: inOneLine(note.text).trimEnd() };
    };
    this.probe.noteFact(fact, ({ text, place }) => textAt(text, place), isDetail);
  }

  note(text: () => string, isDetail = false): void {
    if (!this.isDead) this.machine.host.probe.note(() => inOneLine(text()), isDetail);
  }

  #reportHidden(file: string, remedy: string): void {
    if (HIDDEN_SETTINGS.test(file)) return this.#noteHiddenSettings(file);
    const hint = `${file} (not in git: if the program needs it, ${remedy})`;
    const describe = (): string => inOneLine(`barksim refused to read ${hint}`);
    if (!this.isDead) this.probe.noteFact(() => ({ type: 'hidden-file' }), describe);
    this.probe.sometimes(HIDDEN_FILE + hint);
  }

  /** Most programs look for a file such as `.env` and work without it, so it is only mentioned after a failure. */
  #noteHiddenSettings(file: string): void {
    const hint = inOneLine(`barksim hides ${file}, which isn't in git. If it's needed, put test values in \`env\``);
    this.settingsHint ??= hint;
    if (!this.isDead)
      this.probe.noteFact(
        () => ({ type: 'hint' }),
        () => hint,
        true,
      );
  }
}
