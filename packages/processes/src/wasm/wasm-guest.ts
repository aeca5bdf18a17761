/** One life of a WebAssembly node: an instance of its module, from a boot to a crash. */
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

/** Ends loops that wait for the clock, which stands still during a step, or that would fill the heap with output. */
const MAX_CALLS_PER_STEP = 100_000;

/** The line in which Go, Rust or C says why it gives up. */
const LAST_WORDS = /^.*(?:panic|fatal error|assertion).*$/im;

export class WasmGuest implements Caller {
  readonly name: string;
  readonly epochMicros: Micros;
  /** The host of the current step. */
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
    // Growth of the memory empties the old view.
    if (this.#memory.length === 0) this.#memory = Buffer.from(this.#exports.memory.buffer);
    return this.#memory;
  }

  print(text: string): void {
    this.#printed += text;
  }

  /** Lets the guest handle an event, and returns its effects. Throws GuestError. */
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

  /** Runs code of the guest. Turns what it prints into notes. */
  #enter<Result>(body: () => Result): Result {
    this.#calls = 0;
    try {
      return body();
    } catch (error) {
      const [lastWords] = LAST_WORDS.exec(stripVTControlCharacters(this.#printed)) ?? [];
      const reason = lastWords === undefined ? '' : `, after it printed "${lastWords}"`;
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
    throw new Error(`${name} of WASI is not simulated: expected effects in place of files and sockets`);
  }

  #countCall(name: string): void {
    this.#calls += 1;
    if (this.#calls <= MAX_CALLS_PER_STEP) return;
    throw new Error(
      `an endless loop calls ${name}: expected at most ${MAX_CALLS_PER_STEP} calls of the host in a step`,
    );
  }

  #checkRange(name: string, at: number, size: number): void {
    if (at >= 0 && size >= 0 && at + size <= this.memory.length) return;
    throw new Error(`${name} gives the address ${at} for ${size} bytes: expected a range within the memory`);
  }
}
