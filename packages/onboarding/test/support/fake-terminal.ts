import type { Terminal } from '../../src/terminal.ts';

/** Collects what a command prints. It is so wide that no paragraph wraps. */
export class FakeTerminal implements Terminal {
  readonly width = 10_000;
  readonly commandName = 'barksim';
  readonly canAsk: boolean;
  stdio: Terminal['stdio'] = 'ignore';
  stdout = '';
  stderr = '';
  readonly #answers: (boolean | string)[];

  /** Without `answers`, nobody can be asked. */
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
