/** Lets programs use globals such as `Date` and `setTimeout` during a run, by simulating them. */

/** Redirects the platform's clocks, timers and randomness to the simulated node that is currently running. */
export interface Realm {
  /** Throws if a run can't start from here, for example from inside a microtask. */
  checkCaller?(): void;
  install(): void;
  /** Restores the platform's original functions. */
  remove(): void;
  /** Throws if a node's patch to a built-in object may have leaked to other nodes. Called after the final `remove`. */
  checkRun?(): void;
  /** Cleans up after a run that was forcibly terminated. Called just before `remove`. */
  endTerminatedRun?(): void;
  /** Starts watching programs for nondeterministic behavior. This slows runs down. */
  startDiagnosis?(): void;
  /** Returns the nondeterministic behavior that was found, as one sentence per source location. */
  endDiagnosis?(): readonly string[];
  /** Starts collecting code coverage, without affecting the run. Called before `install`. */
  startCodeCoverage?(): void;
  endCodeCoverage?(): CodeCoverage;
}

/** Execution counts for user code in processes, keyed by file path relative to the working directory. */
export type CodeCoverage = Readonly<Record<string, FileCoverage>>;

interface FileCoverage {
  /** Execution counts by line number, for lines that contain a statement. */
  readonly lines: Readonly<Record<string, number>>;
  /** Execution counts for error handlers, keyed by line, column and kind, such as `12:5 catch`. */
  readonly handlers: Readonly<Record<string, number>>;
}
