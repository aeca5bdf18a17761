/** An in-memory terminal whose screen tests can read. */
import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { callFromEventLoop } from '@barksim/sim-core';
import xterm from '@xterm/headless';
import { startScreen, type ScreenRun } from '../../src/index.ts';

/** The sequences that a terminal sends for special keys. */
const KEYS: Readonly<Record<string, string>> = {
  up: '\u001B[A',
  down: '\u001B[B',
  right: '\u001B[C',
  left: '\u001B[D',
  home: '\u001B[H',
  end: '\u001B[F',
  tab: '\t',
  enter: '\r',
  space: ' ',
  'ctrl-c': '\u0003',
};

export class EmulatedTerminal {
  readonly #terminal: InstanceType<typeof xterm.Terminal>;
  readonly #input = Object.assign(new PassThrough(), {
    isRaw: false,
    setRawMode(isRaw: boolean) {
      this.isRaw = isRaw;
    },
  });
  readonly #output = Object.assign(new PassThrough(), { columns: 0, rows: 0 });
  /** Resolves when the user quits. */
  readonly ended: Promise<void>;

  constructor(runs: readonly ScreenRun[], columns: number, rows: number, hasColor = false) {
    this.#terminal = new xterm.Terminal({ cols: columns, rows, allowProposedApi: true });
    Object.assign(this.#output, { columns, rows });
    this.#output.on('data', (bytes: Buffer) => this.#terminal.write(bytes));
    const input = this.#input as unknown as NodeJS.ReadStream;
    this.ended = startScreen({ runs, input, output: this.#output, hasColor });
    // The test awaits it later.
    this.ended.catch(() => {});
  }

  /** Presses keys. Each argument is either a key name, such as `up`, or literal text. */
  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) {
      await callFromEventLoop(() => this.#input.write(KEYS[key] ?? key));
      await nextTurn();
      await nextTurn();
    }
  }

  resize(columns: number, rows: number): void {
    this.#terminal.resize(columns, rows);
    Object.assign(this.#output, { columns, rows });
    this.#output.emit('resize');
  }

  get isRaw(): boolean {
    return this.#input.isRaw;
  }

  /** Whether the terminal shows what it showed before the program started. */
  async isRestored(): Promise<boolean> {
    await this.#flush();
    return this.#terminal.buffer.active.type === 'normal';
  }

  async lines(): Promise<string[]> {
    await this.#flush();
    const { active } = this.#terminal.buffer;
    return Array.from({ length: this.#terminal.rows }, (_, row) => active.getLine(row)!.translateToString().trimEnd());
  }

  #flush(): Promise<void> {
    return new Promise((resolve) => this.#terminal.write('', resolve));
  }
}
