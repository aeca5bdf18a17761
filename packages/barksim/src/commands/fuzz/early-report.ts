/** Announces violations and their files as soon as they're found, because the final report may take minutes. */
import { printable, wrapped } from '@barksim/debugger';
import type { CampaignProgress, CampaignResult, SeedOptions, ViolatingSeed } from '@barksim/fuzzer';
import { counted, NO_FAULTS } from '@barksim/sim-core';
import { failingSeedLine, replayLine, shrinkLine } from '../../output/command-lines.ts';
import { describeRemarks } from '../../output/remarks-text.ts';
import type { Terminal } from '../../output/terminal.ts';

export class EarlyReport {
  readonly #terminal: Terminal;
  readonly #scenario: string;
  readonly #options: SeedOptions;
  /** The announcement of the first violation with each title. */
  readonly #violations = new Map<string, string>();
  readonly #files = new Map<string, string>();
  #seedsRun = 0;

  constructor(terminal: Terminal, scenario: string, options: SeedOptions) {
    this.#terminal = terminal;
    this.#scenario = scenario;
    this.#options = options;
  }

  /** Counts the seeds and findings of a shard's earlier attempts, which have already announced them. */
  resume({ seedsRun, failures }: CampaignResult): void {
    this.#seedsRun = seedsRun;
    for (const { title } of failures) this.#violations.set(title, `Found earlier: ${printable(title)}`);
  }

  /** Returns the text that announces a violation, or undefined if one with the same title was already announced. */
  addViolation({ seed, title, seen, isStrict }: ViolatingSeed): string | undefined {
    if (this.#violations.has(title)) return undefined;
    const terminal = this.#terminal;
    const options = isStrict ? { ...this.#options, strict: true } : this.#options;
    const run = seed === NO_FAULTS ? 'The fault-free run' : `Seed ${seed}`;
    const text = [
      `${terminal.errorStyle.bad(`${run} fails:`)} ${printable(title)}`,
      wrapped(printable(seen.split('\n', 1)[0]!), terminal.width, '  ', '  '),
      `  ${failingSeedLine(terminal, this.#scenario, seed, options)}`,
    ].join('\n');
    this.#violations.set(title, text);
    return text;
  }

  /** Returns the line that announces a saved failure file, or undefined if this finding already has one. */
  addFile(title: string, file: string): string | undefined {
    if (this.#files.has(title)) return undefined;
    this.#files.set(title, file);
    return `  Saved. To see what happened: ${replayLine(this.#terminal, file)}`;
  }

  /** Returns the campaign's verdict and its warnings, which are known long before the failures have been shrunk. */
  addResult({ seedsRun, remarks }: CampaignResult): string {
    this.#seedsRun = seedsRun;
    const warnings = remarks.filter(({ kind }) => kind === 'warning');
    const terminal = { ...this.#terminal, style: this.#terminal.errorStyle };
    return [`${this.#describeTotals()}. The full report follows.`, ...describeRemarks(terminal, warnings)].join('\n');
  }

  #describeTotals(): string {
    return `${this.#scenario}: ${counted(this.#violations.size, 'finding')} in ${counted(this.#seedsRun, 'seed')}`;
  }

  update({ seedsRun }: CampaignProgress): void {
    this.#seedsRun = seedsRun;
  }

  /** Returns a short summary to print if a signal leaves no time for the full report. */
  summarize(): string {
    const totals = `${this.#describeTotals()} (interrupted)`;
    const saved = [...this.#files.values()].map(
      (file) => `Saved: ${printable(file)}\n  To shrink it: ${shrinkLine(this.#terminal, file)}`,
    );
    return [totals, ...this.#violations.values(), ...saved].join('\n');
  }
}
