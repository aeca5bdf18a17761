import type { Terminal } from '../../src/terminal.ts';

/** A terminal that collects a command's output and is wide enough that nothing wraps. */
export class FakeTerminal implements Terminal {
  readonly width = 10_000;
  readonly commandName = 'barksim';
  readonly canAsk: boolean;
  stdio: Terminal['stdio'] = 'ignore';
  stdout = '';
  stderr = '';
  readonly #answers: (boolean | string)[];

  /** Omit `answers` to simulate a non-interactive terminal. */
  constructor(answers?: readonly (boolean | string)[]) {
    this.canAsk = answers !== undefined;
    this.#answers = [...(answers ?? [])];
  }

  print(text: string): void {
    this.stdout += `${text}\n`;
  }

  printRows(rows: readonly (readonly string[])[]): void {
    for (const row of rows) this.print(`  ${row.join('  ')}`);
  }

  printProgress(text: string): void {
    this.stderr += `${text}\n`;
  }

  async confirm(question: string): Promise<boolean> {
    return (await this.ask(question)) === 'true';
  }

  async ask(question: string): Promise<string> {
    if (this.#answers.length === 0) throw new Error(`unexpected question: ${question}`);
    return String(this.#answers.shift());
  }
}
