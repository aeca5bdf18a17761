/** Shows each command of the project that `init` wants to run, and asks before its first run. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import readline from 'node:readline';
import { printable } from '@barksim/debugger';
import { printError, type Terminal } from '../output/terminal.ts';

export interface ProjectCommand {
  /** For the shell, such as `npm run migrate`. */
  readonly line: string;
  /** Absolute. */
  readonly directory: string;
  /** The name and the text of each script that it runs. */
  readonly scripts: readonly (readonly [name: string, text: string])[];
}

/** Returns a word that changes with the scripts of a command. A scenario lists those that the user has allowed. */
export function checksumOf({ line, scripts }: ProjectCommand): string {
  const text = JSON.stringify([line, scripts]);
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

export class Consent {
  readonly #terminal: Terminal;
  readonly #isYes: boolean;
  readonly #answers = new Map<string, boolean>();
  readonly #refused = new Set<string>();
  #earlierScenario = '';

  /** `isYes` answers every question. */
  constructor(terminal: Terminal, isYes: boolean) {
    this.#terminal = terminal;
    this.#isYes = isYes;
  }

  get canAsk(): boolean {
    return this.#terminal.input.isTTY === true && this.#terminal.errors.isTTY === true;
  }

  /** Allows the commands whose checksums are in the text of a scenario that an earlier `init` has written. */
  recall(scenario: string): void {
    this.#earlierScenario = scenario;
  }

  /** Returns whether all commands may run. `purpose` continues "To", and says where they would run. */
  async allows(commands: readonly ProjectCommand[], purpose: string): Promise<boolean> {
    let areAllowed = true;
    for (const command of commands) {
      const key = `${command.directory} ${command.line}`;
      if (!this.#answers.has(key)) this.#answers.set(key, await this.#decide(command, purpose));
      areAllowed &&= this.#answers.get(key)!;
      // Without a terminal, the user sees all that `--yes` would run.
      if (!areAllowed && this.canAsk) break;
    }
    return areAllowed;
  }

  /** Returns the lines of the commands that have been refused since the last call. */
  takeRefused(): string[] {
    const lines = [...this.#refused];
    this.#refused.clear();
    return lines;
  }

  async #decide(command: ProjectCommand, purpose: string): Promise<boolean> {
    if (this.#earlierScenario.includes(checksumOf(command))) return true;
    const { line, directory, scripts } = command;
    const folder = path.relative('', directory);
    const lines = [
      `To ${purpose}, \`init\` wants to run \`${line}\`${folder === '' ? '' : ` of ${folder}`}.`,
      ...scripts.map(([name, text]) => `  ${name}: ${text}`),
    ];
    printError(this.#terminal, lines.map((each) => printable(each)).join('\n'));
    const isAllowed = this.#isYes || (this.canAsk && (await this.#ask()));
    if (!isAllowed) this.#refused.add(line);
    return isAllowed;
  }

  /** The end of the input means no. The terminal stays in line mode, so Ctrl-C ends the program. */
  async #ask(): Promise<boolean> {
    const { input, errors } = this.#terminal;
    if (input.readableEnded) return false;
    errors.write('Run it? [y/N] ');
    const reader = readline.createInterface({ input });
    const [answer = ''] = await Promise.race([once(reader, 'line'), once(reader, 'close')]);
    reader.close();
    return /^y(?:es)?$/i.test(answer.trim());
  }
}
