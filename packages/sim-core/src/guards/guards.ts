/**
 * Guards replace sources of nondeterminism during a run: clocks, randomness, timers and microtasks
 * (`guarded-calls.ts`). The replacements throw an error that names the call and what to use instead. A run is
 * synchronous, so other code in the process never sees them.
 *
 * Node kinds that use the platform's clocks and timers, such as Node.js processes, provide a `Realm`. If a run has any
 * realms, they are installed instead of the guards.
 *
 * Guards can't catch references that a module captured before the run, such as `const { now } = Date` or functions
 * imported from `node:` modules. `traps.ts` handles those.
 */
import { forbiddenCallError, GUARDED_ALWAYS, GUARDED_STRICTLY, type GuardedCall } from './guarded-calls.ts';
import { unwatchPromises, watchPromises } from './promise-watch.ts';
import type { Realm } from './realm.ts';

type Owner = Record<string, unknown>;

interface Guard {
  readonly owner: Owner;
  readonly key: string;
  /** The original property. It is reread for each run, since tests may install fake timers. */
  original: PropertyDescriptor | undefined;
  readonly replacement: PropertyDescriptor;
}

let installedDepth = 0;
/** True from the start of `install` to the end of `uninstall`, since a terminated run can interrupt either one. */
let needsUninstall = false;
let isStrictlyInstalled = false;
/** The simulated globals (see `Realm`) that are installed instead of the throwing replacements. */
let installedRealms: readonly Realm[] = [];
/** The simulated globals that `withoutGuards` has temporarily removed. */
let suspendedRealms: readonly Realm[] = [];
let usualGuards: readonly Guard[] | undefined;
let strictGuards: readonly Guard[] | undefined;

/** Whether APIs such as `Date.now` currently throw. False in trace callbacks, and in runs that simulate them. */
export function areGuardsInstalled(): boolean {
  return installedDepth > 0 && installedRealms.length === 0;
}

// `barksim/inside` has no imports, so it uses this global to detect calls made during a run but outside any process.
// oxlint-disable-next-line eslint/no-restricted-globals -- only defines a global
Object.defineProperty(globalThis, Symbol.for('barksim.isRunning'), {
  value: () => installedDepth > 0,
  configurable: true,
});

function refuse({ instead }: GuardedCall, name: string, members: readonly string[]): (...args: unknown[]) => never {
  // Not an arrow function, so that `new Date()` throws this error too.
  const guarded = function guarded(): never {
    throw forbiddenCallError(name, instead);
  };
  const inner = members.map((member) => [member, refuse({ owner: [], key: member, instead }, `${name}.${member}`, [])]);
  return Object.assign(guarded, Object.fromEntries(inner));
}

/**
 * Creates the replacement for a guarded property. Functions keep their property attributes, because changing them on
 * `Math.random` would deoptimize `Math` and turn every `Math.imul` on the hot path into a lookup and a call.
 */
function replacementFor(call: GuardedCall, originalProperty: PropertyDescriptor | undefined): PropertyDescriptor {
  const name = [...call.owner.filter((part) => part !== 'prototype'), call.key].join('.');
  const original: unknown = originalProperty?.value;
  if (call.isValue !== true) {
    const enumerable = originalProperty?.enumerable ?? true;
    return { value: refuse(call, name, call.members ?? []), configurable: true, writable: true, enumerable };
  }
  const refuseReading = (): never => {
    throw forbiddenCallError(name, call.instead);
  };
  const get =
    name === 'process.env' ? (): unknown => guardedEnvironment(original as Owner, refuseReading) : refuseReading;
  return { get, set: refuseReading, configurable: true, enumerable: true };
}

/** Wraps `process.env` to forbid reading anything except `NODE_ENV`, which many libraries check at arbitrary times. */
export function guardedEnvironment(environment: Owner, refuseReading: () => void): Owner {
  return new Proxy(environment, {
    get(target, key) {
      if (key !== 'NODE_ENV') refuseReading();
      return Reflect.get(target, key);
    },
    // Without this trap, the proxy would call `defineProperty`, which `process.env` rejects.
    set: (target, key, value) => Reflect.set(target, key, value),
    has(target, key) {
      refuseReading();
      return Reflect.has(target, key);
    },
    ownKeys(target) {
      refuseReading();
      return Reflect.ownKeys(target);
    },
  });
}

/** Returns the object that owns the guarded property, or undefined if the property doesn't exist on this platform. */
export function ownerOf(call: GuardedCall): Owner | undefined {
  // oxlint-disable-next-line eslint/no-restricted-globals -- needed to replace the banned globals
  let owner: unknown = globalThis;
  for (const part of call.owner) owner = (owner as Owner | undefined | null)?.[part];
  return owner === undefined || owner === null || !(call.key in (owner as Owner)) ? undefined : (owner as Owner);
}

function collect(calls: readonly GuardedCall[]): Guard[] {
  return calls.flatMap((call): Guard[] => {
    const owner = ownerOf(call);
    if (owner === undefined) return [];
    const original = Object.getOwnPropertyDescriptor(owner, call.key);
    if (original?.configurable === false) return [];
    return [{ owner, key: call.key, original, replacement: replacementFor(call, original) }];
  });
}

function install(isStrict: boolean, realms: readonly Realm[]): void {
  if (realms.length === 0) usualGuards ??= collect(GUARDED_ALWAYS);
  if (realms.length === 0 && isStrict) strictGuards ??= collect(GUARDED_STRICTLY);
  needsUninstall = true;
  installedRealms = realms;
  for (const realm of realms) realm.install();
  if (realms.length > 0) return;
  isStrictlyInstalled = isStrict;
  // Install the strict guards first, because the `Date.prototype` guards need the original `Date`.
  if (isStrict) {
    replaceProperties(strictGuards!);
    watchPromises();
  }
  replaceProperties(usualGuards!);
}

function replaceProperties(guards: readonly Guard[]): void {
  for (const guard of guards) {
    guard.original = Object.getOwnPropertyDescriptor(guard.owner, guard.key);
    Object.defineProperty(guard.owner, guard.key, guard.replacement);
  }
}

function uninstall(): void {
  if (installedRealms.length > 0) {
    for (const realm of installedRealms.toReversed()) realm.remove();
  } else {
    uninstallGuards();
  }
  needsUninstall = false;
  installedRealms = [];
}

function uninstallGuards(): void {
  restoreProperties(usualGuards as readonly Guard[]);
  if (!isStrictlyInstalled) return;
  unwatchPromises();
  restoreProperties(strictGuards as readonly Guard[]);
}

function restoreProperties(guards: readonly Guard[]): void {
  for (const { owner, key, original } of guards) {
    if (original === undefined) delete owner[key];
    else Object.defineProperty(owner, key, original);
  }
}

/**
 * Runs `body` with APIs such as `Date.now` blocked, or simulated if `realms` are given.
 *
 * A nested call normally keeps the outer call's setup, but it can switch from blocked to simulated. That is needed
 * because generating a plan, which blocks these APIs, may run processes to profile them.
 */
export function withGuards<T>(body: () => T, isStrict = false, realms: readonly Realm[] = []): T {
  if (realms.length > 0 && areGuardsInstalled()) return withoutGuards(() => withGuards(body, isStrict, realms));
  if (installedDepth === 0) {
    for (const realm of realms) realm.checkCaller?.();
    install(isStrict, realms);
  }
  installedDepth += 1;
  try {
    return body();
  } finally {
    if (--installedDepth === 0) {
      uninstall();
      for (const realm of realms) realm.checkRun?.();
    }
  }
}

/** Runs `body` with the real `Date.now`, timers and so on restored, even during a run. Use it for user callbacks. */
export function withoutGuards<T>(body: () => T): T {
  if (installedDepth === 0) return body();
  // Reset the depth to 0, because `body` may start its own run, which needs to install and remove the guards.
  const depth = installedDepth;
  const isStrict = isStrictlyInstalled;
  const realms = installedRealms;
  const outer = suspendedRealms;
  if (realms.length > 0) suspendedRealms = realms;
  installedDepth = 0;
  uninstall();
  try {
    return body();
  } finally {
    suspendedRealms = outer;
    installedDepth = depth;
    install(isStrict, realms);
  }
}

/** Restores the globals that a forcibly terminated run left patched. */
export function removeLeftoverGuards(): void {
  const suspended = suspendedRealms;
  suspendedRealms = [];
  if (needsUninstall) endAndUninstall();
  installedDepth = 0;
  if (suspended.length === 0) return;
  // The terminated run's programs may have queued callbacks, which must not run against the real platform.
  install(false, suspended);
  endAndUninstall();
}

function endAndUninstall(): void {
  installedDepth = 0;
  for (const realm of installedRealms) realm.endTerminatedRun?.();
  uninstall();
}
