/** The end of what a process has printed. It usually says why the process has exited. */
import { inOneLine } from '@barksim/processes';

const KEPT_WRITES = 3;
const MAX_CHARACTERS = 400;

/** Returns printed text as one line of limited length. */
export function describeOutput(text: string): string {
  const line = inOneLine(text);
  return line.length > MAX_CHARACTERS ? `${line.slice(0, MAX_CHARACTERS)}…` : line;
}

export class LastOutput {
  readonly #writes: string[] = [];

  add(text: string): void {
    if (this.#writes.push(text) > KEPT_WRITES) this.#writes.shift();
  }

  /** Returns one line. */
  describe(): string {
    const lines = this.#writes.map(describeOutput);
    return lines.length === 0 ? 'it has printed nothing' : `its last output: ${lines.join(' | ')}`;
  }
}
