/**
 * Guards replace sources of nondeterminism during a run: clocks, randomness, timers and microtasks
 * (`guarded-calls.ts`). The replacements throw an error that names the call and what to use instead. A run is
 * synchronous, so other code in the process never sees them.
 *
 * Kinds of nodes that use the clocks and timers of the platform, such as Node.js processes, bring a realm. The realms of
 * a run take the place of the guards.
 *
 * Guards do not catch references that a module took before the run, such as `const { now } = Date` or functions
 * imported from `node:` modules. `traps.ts` catches them.
 */
import { ContractError } from '../validation/contract-error.ts';
import { describeRefusal, GUARDED_ALWAYS, GUARDED_STRICTLY, type GuardedCall } from './guarded-calls.ts';
import { unwatchPromises, watchPromises } from './promise-watch.ts';
import type { Realm } from './realm.ts';

type Owner = Record<string, unknown>;

interface Guard {
  readonly owner: Owner;
  readonly key: string;
  /** The replaced property. Read again at each run, since tests may install fake timers. */
  original: PropertyDescriptor | undefined;
  readonly replacement: PropertyDescriptor;
}

let installedDepth = 0;
/** True from the start of `install` to the end of `lift`. A termination may interrupt both. */
let needsLift = false;
let isStrictlyInstalled = false;
/** Take the place of the guards. */
let installedRealms: readonly Realm[] = [];
/** The realms that `withoutGuards` has removed for the moment. */
let suspendedRealms: readonly Realm[] = [];
let usualGuards: readonly Guard[] | undefined;
let strictGuards: readonly Guard[] | undefined;

/** Whether guards protect the current code. False in callbacks such as trace sinks, and in runs with a realm. */
export function areGuardsInstalled(): boolean {
  return installedDepth > 0 && installedRealms.length === 0;
}

// `barksim/inside` imports nothing, and asks this to find calls from a run that are outside of any process.
// oxlint-disable-next-line eslint/no-restricted-globals -- defines a global, and reads none
Object.defineProperty(globalThis, Symbol.for('barksim.isRunning'), {
  value: () => installedDepth > 0,
  configurable: true,
});

function refuse({ instead }: GuardedCall, name: string, members: readonly string[]): (...args: unknown[]) => never {
  // Not an arrow function, so that `new Date()` throws this error too.
  const guarded = function guarded(): never {
    throw new ContractError(describeRefusal(name, instead));
  };
  const inner = members.map((member) => [member, refuse({ owner: [], key: member, instead }, `${name}.${member}`, [])]);
  return Object.assign(guarded, Object.fromEntries(inner));
}

/**
 * Creates the property that replaces a guarded one. Functions keep their property attributes. Changing those of
 * `Math.random` would make `Math` a slow object, and each `Math.imul` on the hot path a lookup and a call.
 */
function replacementFor(call: GuardedCall, originalProperty: PropertyDescriptor | undefined): PropertyDescriptor {
  const name = [...call.owner.filter((part) => part !== 'prototype'), call.key].join('.');
  const original: unknown = originalProperty?.value;
  if (call.isValue !== true) {
    const enumerable = originalProperty?.enumerable ?? true;
    return { value: refuse(call, name, call.members ?? []), configurable: true, writable: true, enumerable };
  }
  const refuseReading = (): never => {
    throw new ContractError(describeRefusal(name, call.instead));
  };
  const get =
    name === 'process.env' ? (): unknown => guardedEnvironment(original as Owner, refuseReading) : refuseReading;
  return { get, set: refuseReading, configurable: true, enumerable: true };
}

/** Wraps `process.env`, and allows only `NODE_ENV`, which many libraries read at any time. */
export function guardedEnvironment(environment: Owner, refuseReading: () => void): Owner {
  return new Proxy(environment, {
    get(target, key) {
      if (key !== 'NODE_ENV') refuseReading();
      return Reflect.get(target, key);
    },
    // The default would define a property, which `process.env` refuses.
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

/** Returns the object that has the guarded property, or undefined if this platform does not have it. */
export function ownerOf(call: GuardedCall): Owner | undefined {
  // oxlint-disable-next-line eslint/no-restricted-globals -- what is replaced here is what the rule bans elsewhere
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
  needsLift = true;
  installedRealms = realms;
  for (const realm of realms) realm.install();
  if (realms.length > 0) return;
  isStrictlyInstalled = isStrict;
  // Install the strict guards first: those on `Date.prototype` must find `Date` before it is replaced.
  if (isStrict) {
    putUp(strictGuards!);
    watchPromises();
  }
  putUp(usualGuards!);
}

function putUp(guards: readonly Guard[]): void {
  for (const guard of guards) {
    guard.original = Object.getOwnPropertyDescriptor(guard.owner, guard.key);
    Object.defineProperty(guard.owner, guard.key, guard.replacement);
  }
}

function lift(): void {
  if (installedRealms.length > 0) {
    for (const realm of installedRealms.toReversed()) realm.remove();
  } else {
    takeDownGuards();
  }
  needsLift = false;
  installedRealms = [];
}

function takeDownGuards(): void {
  takeDown(usualGuards as readonly Guard[]);
  if (!isStrictlyInstalled) return;
  unwatchPromises();
  takeDown(strictGuards as readonly Guard[]);
}

function takeDown(guards: readonly Guard[]): void {
  for (const { owner, key, original } of guards) {
    if (original === undefined) delete owner[key];
    else Object.defineProperty(owner, key, original);
  }
}

/**
 * Runs `body` with guards, or in realms. In nested calls, the outermost one decides, except that guards make way for
 * realms: a scenario may draw its faults from a first run.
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
      lift();
      for (const realm of realms) realm.checkRun?.();
    }
  }
}

/** Runs `body` without guards, even during a run. For callbacks of the user. */
export function withoutGuards<T>(body: () => T): T {
  if (installedDepth === 0) return body();
  // The body may start a run of its own, which installs and removes the guards. So the depth must be 0 meanwhile.
  const depth = installedDepth;
  const [isStrict, realms] = [isStrictlyInstalled, installedRealms];
  const outer = suspendedRealms;
  if (realms.length > 0) suspendedRealms = realms;
  installedDepth = 0;
  lift();
  try {
    return body();
  } finally {
    suspendedRealms = outer;
    installedDepth = depth;
    install(isStrict, realms);
  }
}

/** Removes the guards of a run whose execution was terminated. */
export function liftGuards(): void {
  const suspended = suspendedRealms;
  suspendedRealms = [];
  if (needsLift) endAndLift();
  installedDepth = 0;
  if (suspended.length === 0) return;
  // The programs of that run may have queued code, which must not meet the real platform.
  install(false, suspended);
  endAndLift();
}

function endAndLift(): void {
  installedDepth = 0;
  for (const realm of installedRealms) realm.endTerminatedRun?.();
  lift();
}
