/** Shows each command of the project that `init` wants to run, and asks before its first run. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { printable } from '@barksim/debugger';
import type { Package } from '../repository/packages.ts';
import { scriptsRunBy } from '../repository/scripts.ts';
import type { Terminal } from '../terminal.ts';

export interface ProjectCommand {
  /** For the shell, such as `npm run migrate`. */
  readonly line: string;
  /** Absolute. */
  readonly directory: string;
  /** The name and the text of each script that it runs. */
  readonly scripts: readonly (readonly [name: string, text: string])[];
}

export function projectCommand(owner: Package, line: string): ProjectCommand {
  // The line calls scripts just as a script would.
  const names = scriptsRunBy({ ...owner, scripts: { ...owner.scripts, [line]: line } }, line);
  const scripts = names.filter((name) => name !== line).map((name) => [name, owner.scripts[name]!] as const);
  return { line, directory: owner.directory, scripts };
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
      if (!areAllowed && this.#terminal.canAsk) break;
    }
    return areAllowed;
  }

  async confirms(question: string): Promise<boolean> {
    return this.#isYes || (this.#terminal.canAsk && this.#terminal.confirm(question));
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
    this.#terminal.printProgress(lines.map((each) => printable(each)).join('\n'));
    const isAllowed = await this.confirms('Run it?');
    if (!isAllowed) this.#refused.add(line);
    return isAllowed;
  }
}
