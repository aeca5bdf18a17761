/** Runs single seeds for scripts and tests. These functions are async, because processes need a turn of the event loop. */
import * as fuzzer from '@barksim/fuzzer';
import * as core from '@barksim/sim-core';
import type { Failure, Replay } from '@barksim/fuzzer';
import type { RunOptions, RunReport, Scenario } from '@barksim/sim-core';

/**
 * Runs one seed. The same scenario, seed and options give the same report. A violation is part of the report. Rejects if
 * a program or the scenario breaks the rules of the engine.
 */
export function runSeed(scenario: Scenario, seed: string, options: RunOptions = {}): Promise<RunReport> {
  return core.callFromEventLoop(() => core.runSeed(scenario, seed, options));
}

/** Runs a saved failure again, and tells whether it still occurs. */
export function replayFailure(scenario: Scenario, failure: Failure): Promise<Replay> {
  return core.callFromEventLoop(() => fuzzer.replayFailure(scenario, failure));
}
