/** Keeps a process's most recent output, which usually explains why it exited. */
import { inOneLine } from '@barksim/processes';

const KEPT_WRITES = 3;
const MAX_CHARACTERS = 400;
/** Go, Java and Rust print the cause of a crash first, and then a stack trace with the innermost frame on top. */
const CRASH_CAUSE = /^(?:panic: |fatal error: |Caused by: |Exception in thread |thread .* panicked at )/;
/** How many pieces of output to keep from the start of a crash report: enough for the cause and two Go stack frames. */
const KEPT_CRASH_WRITES = 7;
const MAX_TRACE_WRITES = 500;

/** Returns printed text as one line of limited length. */
export function describeOutput(text: string): string {
  const line = inOneLine(text);
  return line.length > MAX_CHARACTERS ? `${line.slice(0, MAX_CHARACTERS)}…` : line;
}

export class LastOutput {
  readonly #keptWrites: number;
  readonly #writes: string[] = [];
  /** The latest crash message, and the first few writes after it. */
  #crash: string[] = [];
  /** Number of writes since the crash message, including the message itself. */
  #writesSinceCrash = Infinity;

  constructor(keptWrites: number = KEPT_WRITES) {
    this.#keptWrites = keptWrites;
  }

  add(text: string): void {
    if (CRASH_CAUSE.test(text)) {
      this.#crash = [];
      this.#writesSinceCrash = 0;
    }
    this.#writesSinceCrash += 1;
    if (this.#writesSinceCrash <= KEPT_CRASH_WRITES) this.#crash.push(text);
    if (this.#writes.push(text) > this.#keptWrites) this.#writes.shift();
  }

  /** Returns the latest output, preceded by the start of the crash report if the process recently printed one. */
  list(): readonly string[] {
    const earlierCount = this.#writesSinceCrash - this.#keptWrites;
    if (earlierCount <= 0 || this.#writesSinceCrash > MAX_TRACE_WRITES) return this.#writes;
    const gap = earlierCount > this.#crash.length ? ['…'] : [];
    return [...this.#crash.slice(0, earlierCount), ...gap, ...this.#writes];
  }

  /** Summarizes the output on one line. */
  describe(): string {
    const lines = this.list().map(describeOutput);
    return lines.length === 0 ? 'it has printed nothing' : `its last output: ${lines.join(' | ')}`;
  }
}
