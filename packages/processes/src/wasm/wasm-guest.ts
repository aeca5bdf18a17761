/** An instance of a WebAssembly node's module. It lives from the time the node boots until it crashes. */
import { stripVTControlCharacters } from 'node:util';
import type { Host, Micros } from '@barksim/sim-core';
import { GuestError, readEffect, type Effect, type GuestEvent } from './protocol.ts';
import { SYSTEM_CALLS, WASI, type Caller } from './wasi.ts';

interface GuestExports {
  readonly memory: WebAssembly.Memory;
  _initialize?(): void;
  inbox(size: number): number;
  step(): void;
}

/** The limit on calls to imported functions per event. It stops loops that poll the frozen clock or print forever. */
const MAX_CALLS_PER_STEP = 100_000;

/** Matches the line where a Go, Rust or C program explains why it's aborting. */
const PANIC_LINE = /^.*(?:panic|fatal error|assertion).*$/im;

export class WasmGuest implements Caller {
  readonly name: string;
  readonly epochMicros: Micros;
  /** The node's interface to the engine during the current event. */
  host: Host;
  readonly #exports: GuestExports;
  #memory = Buffer.alloc(0);
  #emitted: string[] = [];
  #printed = '';
  #calls = 0;

  /** Throws GuestError if the module fails to initialize. */
  constructor(module: WebAssembly.Module, name: string, host: Host, epochMicros: Micros) {
    this.name = name;
    this.host = host;
    this.epochMicros = epochMicros;
    const imports = this.#importsFor(module);
    this.#exports = this.#enter(() => new WebAssembly.Instance(module, imports).exports as unknown as GuestExports);
    this.#enter(() => this.#exports['_initialize']?.());
  }

  get memory(): Buffer {
    // Growing the memory detaches the old view, which then has length 0.
    if (this.#memory.length === 0) this.#memory = Buffer.from(this.#exports.memory.buffer);
    return this.#memory;
  }

  print(text: string): void {
    this.#printed += text;
  }

  /** Passes an event to the module and returns the actions it emitted. Throws GuestError on a trap or bad output. */
  step(event: GuestEvent, host: Host): Effect[] {
    this.host = host;
    this.#enter(() => {
      const text = JSON.stringify(event);
      const size = Buffer.byteLength(text);
      const at = this.#exports.inbox(size);
      this.#checkRange('inbox', at, size);
      this.memory.write(text, at);
      this.#exports.step();
    });
    return this.#emitted.splice(0).map((text) => readEffect(text, this.name));
  }

  /** Runs WebAssembly code, and adds anything that it prints to the trace. */
  #enter<Result>(body: () => Result): Result {
    this.#calls = 0;
    try {
      return body();
    } catch (error) {
      const [panicLine] = PANIC_LINE.exec(stripVTControlCharacters(this.#printed)) ?? [];
      const reason = panicLine === undefined ? '' : `, after it printed "${panicLine}"`;
      throw new GuestError(`${this.name} traps: ${(error as Error).message}${reason}`, { cause: error });
    } finally {
      for (const line of this.#printed.split('\n'))
        if (line !== '') this.host.probe.note(stripVTControlCharacters(line));
      this.#printed = '';
    }
  }

  #importsFor(module: WebAssembly.Module): WebAssembly.Imports {
    const emit = (at: number, size: number): void => {
      this.#countCall('emit');
      this.#checkRange('emit', at, size);
      this.#emitted.push(this.memory.toString('utf8', at, at + size));
    };
    const systemCalls = WebAssembly.Module.imports(module).map(({ name }) => [
      name,
      (...args: number[]) => this.#callSystem(name, args),
    ]);
    return { barksim: { emit }, [WASI]: Object.fromEntries(systemCalls) };
  }

  #callSystem(name: string, args: readonly number[]): number {
    this.#countCall(name);
    const call = SYSTEM_CALLS[name];
    if (call !== undefined) return call(this, ...args);
    throw new Error(`the WASI function ${name} is not simulated: to use the disk or network, call barksim's emit()`);
  }

  #countCall(name: string): void {
    this.#calls += 1;
    if (this.#calls <= MAX_CALLS_PER_STEP) return;
    throw new Error(
      `an infinite loop keeps calling ${name}: expected at most ${MAX_CALLS_PER_STEP} host calls per step`,
    );
  }

  #checkRange(name: string, at: number, size: number): void {
    if (at >= 0 && size >= 0 && at + size <= this.memory.length) return;
    throw new Error(`${name} used address ${at} for ${size} bytes: expected a range within the module's memory`);
  }
}
