/**
 * Tracks the changes that a process makes to shared objects, such as `Array.prototype` or `Date.now`. The changes are
 * applied while the process is handling an event and undone afterward. docs/internals/determinism.md explains why, and
 * when objects are checked for changes.
 *
 * As in `shared-object.ts`, the code that undoes changes avoids anything that a process could have patched.
 */
import buffer from 'node:buffer';
import { EventEmitter } from 'node:events';
import stream from 'node:stream';
import { ContractError } from '@barksim/sim-core';
import { findAssignment } from '../source-positions.ts';
import type { Property, SharedObject } from './shared-object.ts';
import type { SharedObjects } from './shared-objects.ts';

const { getDefaultHighWaterMark, setDefaultHighWaterMark } = stream;

interface Setting {
  read(): unknown;
  write(value: any): void;
}

/** Captures a property's accessors up front, because a process might replace them. */
function settingOf(owner: object, key: string): Setting[] {
  const { get, set } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
  return get === undefined || set === undefined ? [] : [{ read: get.bind(owner), write: set.bind(owner) }];
}

/** Global settings that Node.js keeps in private variables, so they are saved and restored through accessors. */
const SETTINGS: readonly Setting[] = [
  ...settingOf(EventEmitter, 'defaultMaxListeners'),
  ...settingOf(EventEmitter, 'captureRejections'),
  ...settingOf(globalThis, 'Buffer'),
  ...settingOf(buffer, 'INSPECT_MAX_BYTES'),
  ...[false, true].map((isForObjects) => ({
    read: () => getDefaultHighWaterMark(isForObjects),
    write: (value: number) => setDefaultHighWaterMark(isForObjects, value),
  })),
];

interface PropertyChange {
  readonly shared: SharedObject;
  readonly key: PropertyKey;
  property: Property;
}

/** An entry that a process added to one of Node's internal lists, such as a channel subscriber. */
interface Registration {
  readonly list: object;
  readonly entry: object;
  add(): void;
  remove(): void;
}

let objects: SharedObjects;
let originalSettings: readonly unknown[] = [];
/** The running process's patches to built-in objects, while they are applied. */
let shown: OwnChanges | undefined;
/** The objects to check for changes after every event of any process, each with a reference count. */
const watchers = new Map<SharedObject, number>();
let watched: readonly SharedObject[] = [];
/** The built-in objects that were passed to `defineProperty` during the current event. */
let redefined: SharedObject[] = [];
/** Whether a process has run since every built-in object was last compared with its snapshot. */
let mayHaveLeaks = false;
/** Modified properties that may have leaked to other processes. */
let leaks: { readonly shared: SharedObject; readonly key: PropertyKey }[] = [];

function has(list: readonly SharedObject[], shared: SharedObject): boolean {
  for (let at = 0; at < list.length; at += 1) if (list[at] === shared) return true;
  return false;
}

/** Undoes all changes to an object and reports each one to `onChange`. */
function undoChanges(shared: SharedObject, onChange: (change: PropertyChange) => void): void {
  const keys = shared.findChangedKeys();
  if (keys.length === 0) return;
  for (let at = 0; at < keys.length; at += 1) {
    const key = keys[at]!;
    if (!has(redefined, shared) && shared.isLoadedLazily(key)) continue;
    const change = { shared, key, property: shared.read(key) };
    if (shared.restore(key)) onChange(change);
    else noteLeak(change);
  }
  shared.takeSnapshot();
}

function noteLeak({ shared, key }: PropertyChange): void {
  leaks[leaks.length] = { shared, key };
}

/** Accepts the current globals as the baseline, because the scenario can set global variables too. */
function acceptGlobalVariables(): void {
  if (!objects.global.areVariablesUnchanged()) objects.global.takeSnapshot();
}

/** Undoes any patches to built-ins that the per-event check missed, and records that they may have leaked. */
function undoLeaks(): void {
  if (!mayHaveLeaks) return;
  mayHaveLeaks = false;
  acceptGlobalVariables();
  const { all } = objects;
  for (let at = 0; at < all.length; at += 1) if (!all[at]!.isUnchanged()) undoChanges(all[at]!, noteLeak);
}

/** Records the current state of the shared objects as their original state. */
export function startIsolation(sharedObjects: SharedObjects): void {
  objects = sharedObjects;
  for (const shared of objects.all) if (!shared.isUnchangedInDetail()) shared.takeSnapshot();
  originalSettings = SETTINGS.map((setting) => setting.read());
}

export function endIsolation(): void {
  shown?.hide();
  undoLeaks();
}

/** Restores the built-in objects after an aborted run, without reporting patches that reached other processes. */
export function abandonIsolation(): void {
  endIsolation();
  leaks = [];
}

/** Throws if one process's patch to a built-in object might have been visible to other processes. */
export function checkIsolation(): void {
  if (leaks.length === 0) return;
  const names = leaks.map(({ shared, key }) => describeProperty(shared, key));
  leaks = [];
  throw new ContractError(
    `${names.join(', ')} changed during the run, and other nodes may have seen the change. In application code, ` +
      `patch built-ins while modules are loading, or with a direct assignment such as \`Array.prototype.x = …\`. ` +
      `In scenario code, patch them before the run starts`,
  );
}

/** Describes a property and where it was assigned, for example `Date.now (main.js:3)`. */
export function describeProperty({ name }: SharedObject, key: PropertyKey): string {
  if (typeof key === 'symbol') return `${name}[${String(key)}]`;
  const place = findAssignment(String(key));
  return `${name}.${key}${place === undefined ? '' : ` (${place})`}`;
}

/** Returns the running process's patches to built-in objects, or undefined if none are applied. */
export function findShownChanges(): OwnChanges | undefined {
  return shown;
}

/** The patches that one process has made to built-in objects, such as `Array.prototype`, since it started. */
export class OwnChanges {
  #changes: PropertyChange[] = [];
  #registrations: Registration[] = [];
  #settings: unknown[] | undefined = undefined;
  #watched: SharedObject[] = [];
  /** Whether the current event has loaded a module. */
  #isLoading = false;
  readonly #hasNone: boolean;

  /** `hasNone` skips per-event change tracking. barksim's own programs set it because they never modify built-ins. */
  constructor(hasNone: boolean) {
    this.#hasNone = hasNone;
  }

  /** Applies this process's patches to built-in objects, after undoing those of the previous process. */
  show(): void {
    if (shown === this) return;
    shown?.hide();
    if (this.#hasNone) return;
    acceptGlobalVariables();
    this.#settings ??= this.#start();
    for (let at = 0; at < this.#registrations.length; at += 1) this.#registrations[at]!.add();
    // oxlint-disable-next-line typescript/no-this-alias -- not an alias: records whose changes are applied
    shown = this;
    for (let at = 0; at < SETTINGS.length; at += 1)
      if (this.#settings[at] !== originalSettings[at]) SETTINGS[at]!.write(this.#settings[at]);
    for (let at = 0; at < this.#changes.length; at += 1) {
      const { shared, key, property } = this.#changes[at]!;
      shared.write(key, property);
    }
  }

  /** Hides the real process's symbol-keyed globals and returns the initial settings. */
  #start(): unknown[] {
    // Packages share state through registered symbols. For example, undici would pick up the real `fetch` dispatcher.
    for (const key of Object.getOwnPropertySymbols(globalThis)) {
      const property = objects.global.read(key)!;
      if (property.writable !== true || (Symbol.keyFor(key)?.startsWith('barksim.') ?? true)) continue;
      property.value = undefined;
      this.#changes.push({ shared: objects.global, key, property });
    }
    return [...originalSettings];
  }

  /** Undoes this process's patches to built-in objects, remembering them so that `show` can apply them again. */
  hide(): void {
    if (shown !== this) return;
    shown = undefined;
    const changes = this.#changes;
    const knownCount = changes.length;
    // Go in reverse order, because V8 deoptimizes an object when any property but the last is deleted.
    for (let at = knownCount - 1; at >= 0; at -= 1) {
      const change = changes[at]!;
      change.property = change.shared.readAgain(change.key, change.property);
      change.shared.restore(change.key);
    }
    const keep = (change: PropertyChange): void => void (changes[changes.length] = change);
    for (let at = 0; at < redefined.length; at += 1) undoChanges(redefined[at]!, keep);
    const compared = this.#isLoading ? objects.all : watched;
    for (let at = 0; at < compared.length; at += 1) if (!compared[at]!.isUnchanged()) undoChanges(compared[at]!, keep);
    if (!objects.global.areVariablesUnchanged()) undoChanges(objects.global, keep);
    for (let at = 0; at < SETTINGS.length; at += 1) {
      this.#settings![at] = SETTINGS[at]!.read();
      if (this.#settings![at] !== originalSettings[at]) SETTINGS[at]!.write(originalSettings[at]);
    }
    for (let at = 0; at < this.#registrations.length; at += 1) this.#registrations[at]!.remove();
    if (redefined.length > 0) redefined = [];
    mayHaveLeaks = !this.#isLoading;
    for (let at = knownCount; at < changes.length; at += 1) {
      const { shared, key } = changes[at]!;
      // Don't watch the global object just because of a symbol key, such as undici's dispatcher. That's unlikely to be
      // a polyfill, and the global object is slow to check.
      if (shared !== objects.global || typeof key !== 'symbol') this.#watch(shared);
    }
  }

  register(registration: Registration): void {
    this.#registrations.push(registration);
  }

  unregister(list: object, entry: object): void {
    const at = this.#registrations.findIndex((each) => each.list === list && each.entry === entry);
    if (at >= 0) this.#registrations.splice(at, 1);
  }

  endEvent(): void {
    this.hide();
    this.#isLoading = false;
  }

  /** Call this before a module is evaluated, with the built-in objects that its code might patch. */
  startModule(named: readonly SharedObject[]): void {
    if (this.#hasNone) return;
    if (!this.#isLoading && mayHaveLeaks) {
      // Undo other processes' leaks first, or the check after this event would attribute them to this process.
      this.hide();
      undoLeaks();
      this.show();
    }
    this.#isLoading = true;
    for (let at = 0; at < named.length; at += 1) this.#watch(named[at]!);
  }

  #watch(shared: SharedObject): void {
    if (has(this.#watched, shared)) return;
    this.#watched[this.#watched.length] = shared;
    watchers.set(shared, (watchers.get(shared) ?? 0) + 1);
    if (!has(watched, shared)) watched = [...watched, shared];
  }

  dispose(): void {
    this.endEvent();
    for (const shared of this.#watched) watchers.set(shared, watchers.get(shared)! - 1);
    watched = watched.filter((shared) => watchers.get(shared)! > 0);
    this.#watched = [];
    this.#changes = [];
    this.#registrations = [];
  }
}

/** Returns the built-in objects that a module might patch, judging by its source code. */
export function findNamedObjects(source: string, file: string): readonly SharedObject[] {
  return objects.findNamedIn(source, file);
}

/** Call this before defining properties on `target`. Returns its `SharedObject` if a process is patching a built-in. */
export function noteRedefinition(target: unknown): SharedObject | undefined {
  const shared = shown === undefined ? undefined : objects.find(target as object);
  if (shared !== undefined && !has(redefined, shared)) redefined[redefined.length] = shared;
  return shared;
}
