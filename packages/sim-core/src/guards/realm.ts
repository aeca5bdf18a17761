/** A realm takes the place of the guards while a program uses the clocks and timers of the platform. */

/** Replaces the clocks, timers and randomness of the platform by those of the node whose code is running. */
export interface Realm {
  /** Throws an error if programs cannot run here. */
  checkCaller?(): void;
  install(): void;
  /** Restores the platform. */
  remove(): void;
  /** Throws an error if the events since its last call cannot be trusted. Runs after the last `remove`. */
  checkRun?(): void;
  /** Cleans up after a run whose execution was terminated. `remove` follows. */
  endTerminatedRun?(): void;
  /** Starts to watch programs for behavior that does not follow from the seed. Slows runs down. */
  startDiagnosis?(): void;
  /** Returns this behavior: a sentence for each place in the code. */
  endDiagnosis?(): readonly string[];
  /** Starts to count the code that programs execute. Runs before `install`, and does not change the run. */
  startCodeCoverage?(): void;
  endCodeCoverage?(): CodeCoverage;
}

/** How often the user's code ran in processes, by the path of its file from the working directory. */
export type CodeCoverage = Readonly<Record<string, FileCoverage>>;

interface FileCoverage {
  /** By the number of each line that has a statement. */
  readonly lines: Readonly<Record<string, number>>;
  /** The error handlers, by line, column and kind, such as `12:5 catch`. */
  readonly handlers: Readonly<Record<string, number>>;
}
