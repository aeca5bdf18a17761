/** The types for a `cachedBuild` step, both as the user writes it and as the builder receives it. */
import type { BuildOutputs } from '@barksim/processes';

/** One build step. Paths are relative to the nearest `package.json` above the file that defines the build. */
export interface BuildStep {
  /** A shell command, such as `npm run build`. Every file it writes in the project becomes a build output. */
  readonly command?: string;
  /** Environment variables for the command. Only `PATH` and `HOME` are inherited from your shell. */
  readonly env?: Readonly<Record<string, string>>;
  /** Extra files and directories to make available to the command, which can't see git-ignored files by default. */
  readonly inputs?: readonly string[];
  /** The working directory, such as `apps/web`. The simulated process runs in the first step's directory. */
  readonly cwd?: string;
  /** SQLite databases to create first, from SQL files or directories, such as `{ 'data.db': 'migrations' }`. */
  readonly sql?: Readonly<Record<string, string | readonly string[]>>;
}

/** A `BuildStep` whose paths have been made absolute. */
export interface PlacedStep {
  readonly command: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly inputs: readonly string[] | undefined;
  readonly cwd: string;
  readonly databases: readonly { readonly file: string; readonly sources: readonly string[] }[];
}

export interface BuildJob {
  readonly step: PlacedStep;
  /** The real path of the project root. */
  readonly root: string;
  readonly packageDirectory: string;
  readonly earlier: BuildOutputs | undefined;
  /** The cache folder where the outputs are stored. */
  readonly target: string;
}
