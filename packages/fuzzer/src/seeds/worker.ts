/** Entry point of a worker thread, which runs batches of seeds. */
import { Console } from 'node:console';
import { callFromEventLoop, runSeed, setTraps } from '@barksim/sim-core';
import { loadScenario } from './load-scenario.ts';
import { runBatch, type BatchResult, type BatchTask, type RunInBatch } from './run-batch.ts';
import { reportProgress, reportSeedStart, type SeedsBegun } from './seed-watch.ts';
import { reportPhase, type SharedPhase } from './start-watch.ts';
import { prepareRun } from './stoppable.ts';
import { TimeLimit } from './time-limit.ts';

export interface WorkerTask extends BatchTask {
  readonly catalogUrl: string;
  readonly limitMillis: number;
  readonly begun: SeedsBegun;
  readonly phase: SharedPhase;
}

// Scenarios may print, but standard output belongs to the report.
globalThis.console = new Console(process.stderr);

export default async function runTask(task: WorkerTask): Promise<BatchResult> {
  reportPhase(task.phase, 'loading');
  // Before the import, to catch modules that store a reference such as `const { now } = Date`.
  if (task.options.strict === true) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  reportPhase(task.phase, 'preparing');
  const onCheck = (): void => reportProgress(task.begun);
  const limit = <Result>(position: number, work: () => Result): Result => {
    reportSeedStart(task.begun, position);
    return new TimeLimit(task.limitMillis).apply(work, onCheck);
  };
  const run: RunInBatch = (variant, seed, options, position) => {
    prepareRun({ scenario, options });
    reportPhase(task.phase, 'running');
    return limit(position, () => runSeed(variant, seed, options));
  };
  return callFromEventLoop(() => runBatch(scenario, task, run, { limit, sharesProfile: true }));
}
