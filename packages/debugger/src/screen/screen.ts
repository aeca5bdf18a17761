/** Draws lines on a terminal, rewriting only the lines that changed. */
import type { Writable } from 'node:stream';
import type { ScreenSize } from './run-view.ts';

/** ECMA-48 and xterm escape codes, which all common terminals support. */
const ENTER = '\u001B[?1049h\u001B[?25l';
const LEAVE = '\u001B[?25h\u001B[?1049l';
const CLEAR = '\u001B[2J';
const CLEAR_TO_END_OF_LINE = '\u001B[K';

export class Screen {
  readonly #output: Writable & { readonly columns?: number; readonly rows?: number };
  #lines: readonly string[] = [];
  #isEntered = false;

  constructor(output: Writable) {
    this.#output = output;
  }

  get size(): ScreenSize {
    const { columns, rows } = this.#output;
    return { columns: columns || 80, rows: rows || 24 };
  }

  /** Switches to the alternate screen. `leave` restores the previous contents. */
  enter(): void {
    this.#isEntered = true;
    this.#output.write(ENTER);
    this.clear();
  }

  leave(): void {
    if (this.#isEntered) this.#output.write(LEAVE);
    this.#isEntered = false;
  }

  clear(): void {
    this.#lines = [];
    this.#output.write(CLEAR);
  }

  draw(lines: readonly string[]): void {
    const changed = lines.flatMap((line, row) =>
      line === this.#lines[row] ? [] : [`\u001B[${row + 1};1H${line}${CLEAR_TO_END_OF_LINE}`],
    );
    this.#output.write(changed.join(''));
    this.#lines = lines;
  }
}
