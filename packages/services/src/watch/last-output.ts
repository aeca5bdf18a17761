/** The end of what a process has printed. It usually says why the process has exited. */
import { inOneLine } from '@barksim/processes';

const KEPT_WRITES = 3;
const MAX_CHARACTERS = 400;
/** Go, Java and Rust print the cause first, and then a stack trace of up to about this many lines. */
export const CRASH_CAUSE: { readonly pattern: RegExp; readonly writes: number } = {
  pattern: /^(?:panic: |fatal error: |Caused by: |Exception in thread |thread .* panicked at )/,
  writes: 500,
};

/** Returns printed text as one line of limited length. */
export function describeOutput(text: string): string {
  const line = inOneLine(text);
  return line.length > MAX_CHARACTERS ? `${line.slice(0, MAX_CHARACTERS)}…` : line;
}

export class LastOutput {
  readonly #writes: string[] = [];
  #cause: { readonly text: string; age: number } | undefined = undefined;

  add(text: string): void {
    if (CRASH_CAUSE.pattern.test(text)) this.#cause = { text, age: 0 };
    else if (this.#cause !== undefined) this.#cause.age += 1;
    if (this.#writes.push(text) > KEPT_WRITES) this.#writes.shift();
  }

  /** Returns one line. */
  describe(): string {
    const { text = '', age = 0 } = this.#cause ?? {};
    const cause = age >= KEPT_WRITES && age < CRASH_CAUSE.writes ? [text, '…'] : [];
    const lines = [...cause, ...this.#writes].map(describeOutput);
    return lines.length === 0 ? 'it has printed nothing' : `its last output: ${lines.join(' | ')}`;
  }
}
