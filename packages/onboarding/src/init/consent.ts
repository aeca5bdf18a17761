/** Asks the user for permission before `init` runs one of the project's commands for the first time. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { printable } from '@barksim/debugger';
import type { Package } from '../repository/packages.ts';
import { scriptsRunBy } from '../repository/scripts.ts';
import type { Terminal } from '../terminal.ts';

export interface ProjectCommand {
  /** The shell command, such as `npm run migrate`. */
  readonly line: string;
  /** The absolute path of the working directory. */
  readonly directory: string;
  /** The name and source of each package script that the command runs. */
  readonly scripts: readonly (readonly [name: string, text: string])[];
}

export function projectCommand(owner: Package, line: string): ProjectCommand {
  // Treat the command as one more script, so that `scriptsRunBy` can follow its calls.
  const names = scriptsRunBy({ ...owner, scripts: { ...owner.scripts, [line]: line } }, line);
  const scripts = names.filter((name) => name !== line).map((name) => [name, owner.scripts[name]!] as const);
  return { line, directory: owner.directory, scripts };
}

/** Hashes a command and its scripts. The generated scenario stores the checksum of each approved command. */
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

  /** If `isYes` is set, every question is answered with yes. */
  constructor(terminal: Terminal, isYes: boolean) {
    this.#terminal = terminal;
    this.#isYes = isYes;
  }

  /** Pre-approves the commands whose checksums appear in the source of a previously generated scenario. */
  recall(scenario: string): void {
    this.#earlierScenario = scenario;
  }

  /** Returns whether the user approves all the commands. `purpose` completes the prompt "To …, `init` wants to run". */
  async allows(commands: readonly ProjectCommand[], purpose: string): Promise<boolean> {
    let areAllowed = true;
    for (const command of commands) {
      const key = `${command.directory} ${command.line}`;
      if (!this.#answers.has(key)) this.#answers.set(key, await this.#decide(command, purpose));
      areAllowed &&= this.#answers.get(key)!;
      // Without a terminal, keep going so that the user sees everything `--yes` would run.
      if (!areAllowed && this.#terminal.canAsk) break;
    }
    return areAllowed;
  }

  async confirms(question: string): Promise<boolean> {
    return this.#isYes || (this.#terminal.canAsk && this.#terminal.confirm(question));
  }

  /** Returns the commands that were refused since the last call. */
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
      `To ${purpose}, \`init\` wants to run \`${line}\`${folder === '' ? '' : ` in ${folder}`}.`,
      ...scripts.map(([name, text]) => `  ${name}: ${text}`),
    ];
    this.#terminal.printProgress(lines.map((each) => printable(each)).join('\n'));
    const isAllowed = await this.confirms('Run it?');
    if (!isAllowed) this.#refused.add(line);
    return isAllowed;
  }
}
