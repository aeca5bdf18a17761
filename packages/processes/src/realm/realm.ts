/**
 * Replaces the global clocks, timers and randomness during a run. The replacements act on behalf of whichever process
 * is running, and also apply to its dependencies and to Node's own library.
 */
import { Console } from 'node:console';
import { webcrypto } from 'node:crypto';
import dgram from 'node:dgram';
import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { performance } from 'node:perf_hooks';
import process from 'node:process';
import { promiseHooks } from 'node:v8';
import zlib from 'node:zlib';
import type { Realm } from '@barksim/sim-core';
import { denySharedFunctions } from '../bindings/classified-bindings.ts';
import { GZIP_WITH_OPTIONS, SIMULATED_COMPRESSORS } from '../bindings/compression.ts';
import { destroyQueueReplacement } from '../bindings/destroy-hooks.ts';
import { activeChannelPrototype, SIMULATED_SUBSCRIPTIONS } from '../bindings/diagnostics-channel.ts';
import { fileBinding, SIMULATED_FILE_CALLS } from '../bindings/fs/file-binding.ts';
import { SIMULATED_FILE_JOBS } from '../bindings/fs/file-jobs.ts';
import { SIMULATED_WATCH, watchPrototype } from '../bindings/fs/file-watching.ts';
import { parserList, SIMULATED_PARSER_LIST } from '../bindings/http-parsers.ts';
import { SimulatedResponse } from '../bindings/http.ts';
import { internalModule } from '../bindings/internal-modules.ts';
import { IS_LINUX_X64, linuxModule } from '../bindings/linux-modules.ts';
import { nameBinding, SIMULATED_NAME_CALLS } from '../bindings/name-binding.ts';
import { endCounting, hasMarks, startCounting, textWithoutCounters } from '../code-coverage/counting.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { toLinuxErrno } from '../errors/system-error.ts';
import { combineSignals } from '../globals/combined-signals.ts';
import { DECORATOR_HELPERS } from '../globals/decorators.ts';
import { cloneInPlace, streamBlob } from '../globals/event-loop-work.ts';
import { languageClocks, platformClocks, valueProperties, type Property } from '../globals/hidden-clocks.ts';
import { languageReplacements } from '../globals/locale.ts';
import { drawFloat, drawUuid, fillWithRandomBytes } from '../globals/randomness.ts';
import { hideBarksimFrames, STACK_TRACES } from '../globals/stack-traces.ts';
import { abortAfter, TIMER_FUNCTIONS } from '../globals/timer-functions.ts';
import { compileNow, instantiateNow } from '../globals/web-assembly.ts';
import {
  currentGuest,
  endTerminatedCode,
  findCurrentGlobals,
  findCurrentGuest,
  findGuestOnStack,
} from '../guest/current-guest.ts';
import { Immediate, Timeout } from '../guest/guest-timers.ts';
import type { Guest } from '../guest/guest.ts';
import { WORKING_DIRECTORY } from '../guest/project.ts';
import { abandonIsolation, checkIsolation, endIsolation, startIsolation } from '../isolation/own-changes.ts';
import { SharedObjects } from '../isolation/shared-objects.ts';
import { privateKeyReplacement } from '../modules/crypto/key-objects.ts';
import { OWN_GLOBALS } from '../modules/own-globals.ts';
import { runTicksAndReactions } from '../node-internals/ticks.ts';
import { SIMULATED_ATOMICS } from '../threads/atomics.ts';
import { BroadcastChannel } from '../threads/broadcast-channel.ts';
import { MessageChannel, MessagePort } from '../threads/message-port.ts';
import { DEFINING_FUNCTIONS } from './defining-functions.ts';
import { denyGlobals } from './denied-globals.ts';
import { endDiagnosis, startDiagnosis } from './suspects.ts';

const realQueueMicrotask = queueMicrotask;

/** Like `queueMicrotask`, but an error only affects the process that queued the microtask. */
function queueGuestMicrotask(callback: () => void): void {
  const guest = currentGuest();
  guest.busyLoops.countTurn('microtasks');
  realQueueMicrotask(() => {
    try {
      if (!guest.isDead) callback();
    } catch (error) {
      guest.fail(error, 'uncaughtException');
    }
  });
}

/** Makes an allocator zero its buffers, because uninitialized memory contains data from earlier runs. */
function clearing(allocate: (size: number) => Buffer): typeof allocate {
  return (size) => allocate(size).fill(0);
}

/** Replaces the real `process.cwd`, which `path.resolve` calls. */
function cwd(): string {
  return findCurrentGuest()?.workingDirectory ?? WORKING_DIRECTORY;
}

const realNextTick = process.nextTick;

/** Replaces the real `process.nextTick`, which Node's streams call. A process that is exiting gets no more ticks. */
function nextTick(callback: Function, ...args: unknown[]): void {
  if (findCurrentGuest()?.isExiting !== true) realNextTick(callback, ...args);
}

function emitWarning(...args: Parameters<Guest['process']['emitWarning']>): void {
  currentGuest().process.emitWarning(...args);
}

const { promises: _promises, ...globalTimers } = TIMER_FUNCTIONS;

const REPLACEMENTS: readonly (readonly [owner: object, values: Readonly<Record<string, unknown>>])[] = [
  [globalThis, { BroadcastChannel, MessageChannel, MessagePort, structuredClone: cloneInPlace }],
  [Atomics, SIMULATED_ATOMICS],
  [globalThis, { queueMicrotask: queueGuestMicrotask, ...globalTimers }],
  [Error, STACK_TRACES],
  [Math, { random: drawFloat }],
  [performance, { now: () => currentGuest().clock.uptimeMicros / 1_000 }],
  [Buffer, { allocUnsafe: clearing(Buffer.allocUnsafe), allocUnsafeSlow: clearing(Buffer.allocUnsafeSlow) }],
  [Blob.prototype, { stream: streamBlob }],
  [AbortSignal, { any: combineSignals, timeout: abortAfter }],
  [webcrypto, { getRandomValues: fillWithRandomBytes, randomUUID: drawUuid }],
  [process, { cwd, emitWarning, nextTick }],
  [fileBinding, SIMULATED_FILE_CALLS],
  ...SIMULATED_FILE_JOBS,
  [watchPrototype, SIMULATED_WATCH],
  [parserList, SIMULATED_PARSER_LIST],
  [nameBinding, SIMULATED_NAME_CALLS],
  [activeChannelPrototype, SIMULATED_SUBSCRIPTIONS],
  ...SIMULATED_COMPRESSORS,
  [WebAssembly, { compile: compileNow, instantiate: instantiateNow }],
  ...DEFINING_FUNCTIONS,
  [fs, { close: withoutGracefulFs(fs.close), closeSync: withoutGracefulFs(fs.closeSync) }],
];

/** Unwraps graceful-fs's patch, which reads the clock. Otherwise, runs would depend on when graceful-fs was loaded. */
function withoutGracefulFs(close: Function): Function {
  return Reflect.get(close, Symbol.for('graceful-fs.previous')) ?? close;
}

/** Every property that is patched during a run. Built on first use, because loading locale data is slow. */
let allReplacements: readonly Property[] | undefined;

// Captured before a test can install fake timers.
const LANGUAGE_CLOCKS = languageClocks(globalThis);
const FIXED_REPLACEMENTS = REPLACEMENTS.flatMap(([owner, members]) => valueProperties(owner, members));

export function collectReplacements(): Property[] {
  const values = [
    privateKeyReplacement(),
    destroyQueueReplacement(),
    ...languageReplacements(globalThis),
    ...denySharedFunctions(),
  ];
  return [
    ...FIXED_REPLACEMENTS,
    ...values.flatMap(([owner, members]) => valueProperties(owner, members)),
    ...LANGUAGE_CLOCKS,
    ...platformClocks(),
    ...(IS_LINUX_X64 ? [] : [...errnoConversions(), ...valueProperties(zlib, GZIP_WITH_OPTIONS)]),
  ];
}

/** Setters that convert `errno` when Node.js assigns it to one of its own errors. */
function errnoConversions(): Property[] {
  const errors = internalModule('internal/errors');
  function set(this: Error, errno: number): void {
    const value = toLinuxErrno(errno);
    Object.defineProperty(this, 'errno', { value, configurable: true, enumerable: true, writable: true });
  }
  const classes = ['DNSException', 'ErrnoException', 'ExceptionWithHostPort', 'UVException', 'UVExceptionWithHostPort'];
  return classes.map((name) => [errors[name].prototype, 'errno', { set, enumerable: false }]);
}

/** Globals that a scenario's checks can't use. Node's own versions would open real connections after the run. */
const NETWORK_GLOBALS: ReadonlySet<string> = new Set(['fetch', 'EventSource', 'WebSocket']);

/** Returns the objects from simulated modules and globals that all processes share, keyed by name. */
function listSimulatedObjects(): Record<string, object> {
  allReplacements ??= collectReplacements();
  const globals = allReplacements.flatMap(([owner, key, { value }]) => (owner === globalThis ? [[key, value]] : []));
  return {
    ...Object.fromEntries(globals),
    ServerResponse: SimulatedResponse,
    Console,
    SourceMap,
    Socket: dgram.Socket,
    performance,
    Timeout,
    Immediate,
    timers: TIMER_FUNCTIONS,
    babelHelpers: DECORATOR_HELPERS,
  };
}

/** The built-in objects that processes might monkey-patch. Listed on first use, as that loads all of Node's classes. */
let sharedObjects: SharedObjects | undefined;

/** The time zone that barksim's own process uses during a run. Simulated local times are computed relative to it. */
const TIME_ZONE = 'UTC';

function setTimeZone(zone: string | undefined): void {
  const { env } = process;
  if (env['TZ'] === zone) return;
  if (zone === undefined) delete env['TZ'];
  else env['TZ'] = zone;
}

/** Undoes the changes made so far. `install` adds to this list as it goes, so it can be undone even if interrupted. */
const undoSteps: Function[] = [];

function replace(owner: object, key: string, replacement: PropertyDescriptor): void {
  const original = Object.getOwnPropertyDescriptor(owner, key);
  undoSteps.push(() => (original ? Object.defineProperty(owner, key, original) : Reflect.deleteProperty(owner, key)));
  // Changing the attributes would make V8 deoptimize `Math`.
  Object.defineProperty(owner, key, { configurable: true, enumerable: original?.enumerable ?? true, ...replacement });
}

/** Gives each process its own value for a global. Code outside of processes sees the real value. */
function replaceOwnGlobal(name: string): void {
  const original = Object.getOwnPropertyDescriptor(globalThis, name);
  let real: PropertyDescriptor = NETWORK_GLOBALS.has(name)
    ? { value: notSimulated(`${name} in a scenario's check`, 'send the request from a process') }
    : (original ?? {});
  const accessors = {
    get(): unknown {
      const globals = findCurrentGlobals();
      if (globals !== undefined) return globals[name];
      if (real.get !== undefined) {
        real = { value: real.get.call(globalThis) };
        // Some of Node's getters replace themselves.
        Object.defineProperty(globalThis, name, accessors);
      }
      return real.value;
    },
    set(value: unknown): void {
      const globals = findCurrentGlobals();
      if (globals === undefined) real = { value };
      else Object.defineProperty(globals, name, { value });
    },
  };
  replace(globalThis, name, accessors);
}

/** Replaces the listeners of a test runner or debugger, which would take a simulated process's errors for their own. */
function replaceListeners(event: any, listener: (...args: any[]) => void): void {
  const originals = process.rawListeners(event) as (typeof listener)[];
  undoSteps.push(() => {
    process.removeAllListeners(event);
    for (const original of originals) process.on(event, original);
  });
  process.removeAllListeners(event).on(event, listener);
}

const onRejection = (reason: unknown, promise: Promise<unknown>): void =>
  currentGuest().fail(reason, 'unhandledRejection', promise);
const onException = (error: unknown): void => currentGuest().fail(error, 'uncaughtException');

function onPromise(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
  const guest = findCurrentGuest();
  guest?.busyLoops.countPromise();
  guest?.topLevelCalls.add(promise, parent !== undefined, onPromise);
}

export const processRealm: Realm = {
  checkCaller() {
    let hasRun = false;
    void Promise.resolve().then(() => (hasRun = true));
    runTicksAndReactions();
    if (hasRun) return;
    throw new Error(
      'a run with Node.js processes was started from a microtask, for example after `await`: ' +
        'start it with `await callFromEventLoop(() => runSeed(…))`',
    );
  },

  checkRun: checkIsolation,

  startDiagnosis: () => startDiagnosis(listSimulatedObjects()),
  endDiagnosis,

  startCodeCoverage: startCounting,
  endCodeCoverage: endCounting,

  install() {
    const originalTimeZone = process.env['TZ'];
    allReplacements ??= collectReplacements();
    // This module draws random numbers when it loads, so the first process to use a glob would get different ones.
    internalModule('internal/deps/minimatch/index');
    sharedObjects ??= new SharedObjects(listSimulatedObjects(), linuxModule);
    undoSteps.push(() => setTimeZone(originalTimeZone));
    setTimeZone(TIME_ZONE);
    undoSteps.push(hideBarksimFrames());
    undoSteps.push(denyGlobals());
    for (const [owner, key, property] of allReplacements) replace(owner, key, property);
    for (const name of OWN_GLOBALS) replaceOwnGlobal(name);
    if (hasMarks()) replace(Function.prototype, 'toString', { value: textWithoutCounters });
    replaceListeners('unhandledRejection', onRejection);
    replaceListeners('uncaughtException', onException);
    replaceListeners('uncaughtExceptionMonitor', () => {});
    undoSteps.push(promiseHooks.onInit(onPromise));
    startIsolation(sharedObjects);
    // Reapply the process's changes if barksim left the realm mid-event, such as to write a trace or start a thread.
    findGuestOnStack()?.changes.show();
  },

  endTerminatedRun() {
    endTerminatedCode();
    abandonIsolation();
    endCounting();
  },

  remove() {
    endIsolation();
    for (const undo of undoSteps) undo();
    undoSteps.length = 0;
  },
};
