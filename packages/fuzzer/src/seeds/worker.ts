/** Entry point of a worker thread, which runs batches of seeds. */
import { Console } from 'node:console';
import { callFromEventLoop, runSeed, setTraps } from '@barksim/sim-core';
import { loadScenario } from './load-scenario.ts';
import { runBatch, type BatchResult, type BatchTask } from './run-batch.ts';
import { reportSeedStart, type SeedsBegun } from './seed-watch.ts';
import { prepareRun } from './stoppable.ts';

export interface WorkerTask extends BatchTask {
  readonly catalogUrl: string;
  readonly begun: SeedsBegun;
}

// Scenarios may print, but standard output belongs to the report.
globalThis.console = new Console(process.stderr);

export default async function runTask(task: WorkerTask): Promise<BatchResult> {
  // Before the import, to catch modules that store a reference such as `const { now } = Date`.
  if (task.options.strict === true) setTraps();
  const scenario = await loadScenario(task.catalogUrl, task.scenario);
  return callFromEventLoop(() =>
    runBatch(scenario, task, (variant, seed, options, position) => {
      prepareRun({ scenario, options });
      reportSeedStart(task.begun, position);
      return runSeed(variant, seed, options);
    }),
  );
}
