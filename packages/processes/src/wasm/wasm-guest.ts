/** An instance of a WebAssembly node's module. It lives from the time the node boots until it crashes. */
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ScenarioError, SeededStreams, type Host, type Micros, type Probe, type TimerId } from '@barksim/sim-core';
import { GuestInstance, type Image } from './instances.ts';
import { allowsImages, runsGoroutines } from './load-module.ts';
import { GuestError, readEffect, type Effect, type GuestEvent } from './protocol.ts';
import type { Caller, Machine } from './wasi.ts';

export interface GuestSetup {
  readonly module: WebAssembly.Module;
  readonly epochMicros: Micros;
  readonly env: Readonly<Record<string, string>>;
}

/** The outcome of `_initialize`, for a module that boots from an image. */
interface Initialized {
  readonly image: Image;
  readonly clockReads: number;
  readonly sleptMicros: Micros;
  readonly printed: string;
  readonly emitted: readonly string[];
}

/** Each module's outcomes, by everything that `_initialize` can read. */
const outcomes = new WeakMap<WebAssembly.Module, Map<string, Initialized>>();

/** The limit on calls to imported functions per event. It stops loops that poll the frozen clock or print forever. */
const MAX_CALLS_PER_STEP = 100_000;

/** Matches the line where a Go, Rust or C program explains why it's aborting. */
const PANIC_LINE = /^.*(?:panic|fatal error|assertion).*$/im;
/** Matches a Go panic, and the stack trace of its goroutine. */
const GO_PANIC = /^(?:panic|fatal error): (.*)[^]*?^goroutine \d+ .*((?:\n.+)+)/m;
/** Matches a frame in that trace, unless its package is a part of the standard library that panics for its callers. */
const GO_FRAME =
  /^(?!panic\(|created by |runtime[./]|internal\/|sync[./]|(?:log|reflect|time)\.|math\/rand)\S.*\n\t(\S+\.go:\d+)/gm;
/** Matches the Go code that barksim adds to a program, which panics about its callers' mistakes. */
const OWN_GO_FILE = /\/barksim\/(?:service|hooks)\b/;

export class WasmGuest implements Caller {
  readonly name: string;
  readonly epochMicros: Micros;
  readonly variables: readonly string[];
  readonly runsGoroutines: boolean;
  /** The node's interface to the engine during the current event. */
  host: Machine;
  idleNanos: bigint | undefined;
  clockReads = 0;
  sleptMicros: Micros = 0;
  /** The latest timer with each name. */
  readonly timers = new Map<string, TimerId>();
  #probe: Probe;
  #instance!: GuestInstance;
  #memory = Buffer.alloc(0);
  #view = new DataView(this.#memory.buffer);
  #emitted: string[] = [];
  #printed = '';
  #calls = 0;

  /** Throws GuestError if the module fails to initialize. */
  constructor({ module, epochMicros, env }: GuestSetup, name: string, host: Host) {
    this.name = name;
    this.host = host;
    this.#probe = host.probe;
    this.epochMicros = epochMicros;
    this.variables = Object.entries(env).map(([variable, value]) => `${variable}=${value}\0`);
    this.runsGoroutines = runsGoroutines(module);
    this.#enter(() => (allowsImages(module) ? this.#bootFromImage(module) : this.#initialize(module)));
  }

  get memory(): Buffer {
    this.#followGrowth();
    return this.#memory;
  }

  get view(): DataView {
    this.#followGrowth();
    return this.#view;
  }

  dispose(): void {
    this.#instance.release();
  }

  print(text: string): void {
    this.#printed += text;
  }

  emit(at: number, size: number): void {
    this.#checkRange('emit', at, size);
    this.#emitted.push(this.memory.toString('utf8', at, at + size));
  }

  countCall(name: string): void {
    this.#calls += 1;
    if (this.#calls <= MAX_CALLS_PER_STEP) return;
    throw new Error(
      `an infinite loop keeps calling ${name}: expected at most ${MAX_CALLS_PER_STEP} host calls per step`,
    );
  }

  /** Passes an event to the module and returns the actions it emitted. Throws GuestError on a trap or bad output. */
  step(event: GuestEvent, host: Host): Effect[] {
    this.host = host;
    this.#probe = host.probe;
    this.#enter(() => {
      const text = JSON.stringify(event);
      const size = Buffer.byteLength(text);
      const at = this.#instance.exports.inbox(size);
      this.#checkRange('inbox', at, size);
      this.memory.write(text, at);
      this.#instance.exports.step();
    });
    return this.#emitted.splice(0).map((text) => readEffect(text, this.name));
  }

  #initialize(module: WebAssembly.Module): void {
    this.#instance = GuestInstance.acquire(module, this);
    this.#instance.exports['_initialize']?.();
  }

  #bootFromImage(module: WebAssembly.Module): void {
    const { id } = this.host;
    const known = outcomes.getOrInsert(module, new Map());
    const key = JSON.stringify([id, this.epochMicros, this.variables]);
    const outcome = known.get(key);
    if (outcome !== undefined) {
      this.#instance = GuestInstance.acquire(module, this, outcome.image);
      this.clockReads = outcome.clockReads;
      this.sleptMicros = outcome.sleptMicros;
      this.#printed = outcome.printed;
      this.#emitted = [...outcome.emitted];
      return;
    }
    // Other runs share the image, so it can't depend on this one.
    const random = new SeededStreams('image').stream(String(id));
    this.host = { id, random, clock: { wall: () => 0, monotonic: () => 0 } };
    this.#initialize(module);
    const image = this.#instance.takeImage();
    const { clockReads, sleptMicros } = this;
    known.set(key, { image, clockReads, sleptMicros, printed: this.#printed, emitted: [...this.#emitted] });
  }

  /** Growing the memory detaches the old views, which then have length 0. */
  #followGrowth(): void {
    if (this.#memory.length > 0) return;
    this.#memory = Buffer.from(this.#instance.exports.memory.buffer);
    this.#view = new DataView(this.#memory.buffer);
  }

  /** Runs WebAssembly code, and adds anything that it prints to the trace. */
  #enter<Result>(body: () => Result): Result {
    this.#calls = 0;
    try {
      return body();
    } catch (error) {
      if (error instanceof ScenarioError) throw error;
      const printed = stripVTControlCharacters(this.#printed);
      const reason = explainTrap((error as Error).message, printed);
      this.#printed = printed.replace(
        GO_PANIC,
        (_all, cause, stack) => `panic: ${cause}\nat ${placesIn(stack).join(', ') || 'no line of yours'}`,
      );
      throw new GuestError(`${this.name} ${reason}`, { cause: error });
    } finally {
      if (this.#printed !== '') this.#notePrinted();
    }
  }

  #notePrinted(): void {
    for (const line of stripVTControlCharacters(this.#printed).split('\n'))
      if (line !== '') this.#probe.note(line.replaceAll('\t', '  '));
    this.#printed = '';
  }

  #checkRange(name: string, at: number, size: number): void {
    if (at >= 0 && size >= 0 && at + size <= this.memory.length) return;
    throw new Error(`${name} used address ${at} for ${size} bytes: expected a range within the module's memory`);
  }
}

function placesIn(stack: string): string[] {
  const places = Array.from(stack.matchAll(GO_FRAME), ([, place]) => place!);
  return places.filter((place) => !OWN_GO_FILE.test(place));
}

function explainTrap(message: string, printed: string): string {
  const [, reason, stack = ''] = GO_PANIC.exec(printed) ?? [];
  const [place, caller] = placesIn(stack);
  if (place !== undefined) {
    // The place is often a helper, such as an assertion.
    const isCallerNear = caller !== undefined && path.posix.dirname(caller) === path.posix.dirname(place);
    return `panics at ${place}${isCallerNear ? `, called from ${path.posix.basename(caller)}` : ''}: ${reason}`;
  }
  if (reason !== undefined) return `panics: ${reason}`;
  const line = PANIC_LINE.exec(printed)?.[0] ?? printed.trim().split('\n').at(-1);
  return `traps: ${message}${line === '' ? '' : `, after it printed "${line}"`}`;
}
