/** The terminal interface and result type that `init` and `record` share. */
import type { StdioOptions } from 'node:child_process';

export interface Terminal {
  /** Maximum number of characters in a line. */
  readonly width: number;
  /** The command that started barksim, such as `npx barksim`. */
  readonly commandName: string;
  /** Whether a person can answer `ask` and `confirm`. */
  readonly canAsk: boolean;
  /** The stdin, stdout and stderr for the command that `barksim record` runs. */
  readonly stdio: StdioOptions;
  /** Prints to standard output. */
  print(text: string): void;
  /** Prints aligned columns to standard output. */
  printRows(rows: readonly (readonly string[])[]): void;
  /** Prints to standard error. */
  printProgress(text: string): void;
  /** Returns the line that the user types. */
  ask(question: string): Promise<string>;
  /** Asks a yes/no question and returns true for yes. */
  confirm(question: string): Promise<boolean>;
}

/**
 * The result of a command. `violation` means that the service fails even without faults, `inconclusive` that nothing
 * was tested or recorded, and `usage` that the scenario is invalid.
 */
export type Outcome = 'pass' | 'violation' | 'inconclusive' | 'usage';
