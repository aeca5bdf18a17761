/** A step of `cachedBuild`, as the user gives it and as the builder gets it. */
import type { BuildOutputs } from '@barksim/processes';

/** Paths are relative to the nearest directory with a `package.json` above the file that defines the build. */
export interface BuildStep {
  /** For the shell, such as `npm run build`. All files that it writes in the project are its outputs. */
  readonly command?: string;
  /** Its variables. From your shell, it gets only `PATH` and `HOME`. */
  readonly env?: Readonly<Record<string, string>>;
  /** Files and directories that it reads although they are hidden by default, such as those that git ignores. */
  readonly inputs?: readonly string[];
  /** The directory in which it runs, such as `apps/web`. That of the first step is also the one of the process. */
  readonly cwd?: string;
  /** Databases of SQLite to create before the command, each from files or directories: `{ 'data.db': 'migrations' }`. */
  readonly sql?: Readonly<Record<string, string | readonly string[]>>;
}

/** A step with absolute paths. */
export interface PlacedStep {
  readonly command: string | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly inputs: readonly string[] | undefined;
  readonly cwd: string;
  readonly databases: readonly { readonly file: string; readonly sources: readonly string[] }[];
}

export interface BuildJob {
  readonly step: PlacedStep;
  /** The real paths of the top of the project, and of the package of the process. */
  readonly root: string;
  readonly packageDirectory: string;
  /** Those of the step before. */
  readonly earlier: BuildOutputs | undefined;
  /** The folder in the cache. */
  readonly target: string;
}
