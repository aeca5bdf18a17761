/** The interface between the command line and `init` and `record`. */
import type { Scenario } from '@barksim/sim-core';

export interface Frontend {
  readonly terminal: Terminal;
  readonly loader: ScenarioLoader;
}

export interface Terminal {
  /** Maximum number of characters in a line. */
  readonly width: number;
  /** The command that started barksim, such as `npx barksim`. */
  readonly commandName: string;
  /** Whether a person can answer `confirm`. */
  readonly canAsk: boolean;
  /** Prints a result. */
  print(text: string): void;
  /** Prints a result in aligned columns. */
  printRows(rows: readonly (readonly string[])[]): void;
  /** Prints to standard error. */
  printProgress(text: string): void;
  /** Returns whether the answer is yes. */
  confirm(question: string): Promise<boolean>;
}

/** Finds and loads scenarios as every other command does. `directory` is any directory in the user's project. */
export interface ScenarioLoader {
  /** Returns the absolute paths of the project's scenario files. */
  findFiles(directory: string): Promise<string[]>;
  /** Returns the absolute path of the project's directory for failure files. */
  findFailures(directory: string): Promise<string>;
  /** Throws if a file is broken, unless another one has the scenario `wanted`. */
  loadFiles(directory: string, wanted?: string): Promise<ScenarioFile[]>;
  /** Loads a file of the project whose top is `base`. Throws if it exports no scenario. */
  loadFile(file: string, base: string): Promise<ScenarioFile>;
}

interface ScenarioFile {
  /** Absolute path. */
  readonly file: string;
  readonly scenarios: readonly Scenario[];
}

/** `inconclusive`: nothing was tested or recorded. `violation`: the service fails even without faults. */
export type Outcome = 'pass' | 'violation' | 'inconclusive';
