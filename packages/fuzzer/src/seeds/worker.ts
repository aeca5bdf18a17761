/** Entry point of a worker thread, which runs batches of seeds. */
import { Console } from 'node:console';
import { syncBuiltinESMExports } from 'node:module';
import { callFromEventLoop, runSeed, ScenarioError, setTraps } from '@barksim/sim-core';
import { loadScenario } from './load-scenario.ts';
import { runBatch, type BatchResult, type BatchTask, type RunInBatch } from './run-batch.ts';
import { reportProgress, reportSeedStart, type Watchdog } from './seed-watch.ts';
import { reportPhase, type SharedPhase } from './start-watch.ts';
import { prepareRun } from './stoppable.ts';
import { TimeLimit } from './time-limit.ts';

export interface WorkerTask extends BatchTask {
  readonly catalogUrl: string;
  readonly limitMillis: number;
  readonly watchdog: Watchdog;
  readonly phase: SharedPhase;
}

// Send the scenario's logging to stderr, because stdout is reserved for the report.
globalThis.console = new Console(process.stderr);

/** Thrown again after a run, because the scenario's code may have caught it. */
let exitError: ScenarioError | undefined;

// The pool doesn't notice a thread that exits, and would wait for its task forever.
process.exit = (code) => {
  exitError = new ScenarioError(`your scenario or one of its imports called process.exit(${code ?? ''})`);
  throw exitError;
};
syncBuiltinESMExports();

export default async function runTask(task: WorkerTask): Promise<BatchResult> {
  reportPhase(task.phase, 'loading');
  // Set the traps before importing, to catch modules that capture a reference, as in `const { now } = Date`.
  if (task.options.strict === true) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  // Wait for a turn, so that an asynchronous error, such as a port that is in use, still counts as a loading error.
  await callFromEventLoop(() => reportPhase(task.phase, 'preparing'));
  const onCheck = (): void => reportProgress(task.watchdog);
  const limit = <Result>(position: number, work: () => Result): Result => {
    reportSeedStart(task.watchdog, position);
    return new TimeLimit(task.limitMillis).apply(work, onCheck);
  };
  const run: RunInBatch = (variant, seed, options, position) => {
    prepareRun({ scenario, options });
    reportPhase(task.phase, 'running');
    const report = limit(position, () => runSeed(variant, seed, options));
    if (exitError !== undefined) throw exitError;
    return report;
  };
  return callFromEventLoop(() => runBatch(scenario, task, run, { limit, sharesProfile: true }));
}
