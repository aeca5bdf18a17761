/** How `init` and `record` talk to the user, and how they end. */
import type { StdioOptions } from 'node:child_process';

export interface Terminal {
  /** Maximum number of characters in a line. */
  readonly width: number;
  /** The command that started barksim, such as `npx barksim`. */
  readonly commandName: string;
  /** Whether a person can answer `ask` and `confirm`. */
  readonly canAsk: boolean;
  /** The input and the outputs of a recorded command. */
  readonly stdio: StdioOptions;
  /** Prints a result. */
  print(text: string): void;
  /** Prints a result in aligned columns. */
  printRows(rows: readonly (readonly string[])[]): void;
  /** Prints to standard error. */
  printProgress(text: string): void;
  /** Returns the line that the user types. */
  ask(question: string): Promise<string>;
  /** Returns whether the answer is yes. */
  confirm(question: string): Promise<boolean>;
}

/** `inconclusive`: nothing was tested or recorded. `violation`: it fails without faults. `usage`: an invalid scenario. */
export type Outcome = 'pass' | 'violation' | 'inconclusive' | 'usage';
