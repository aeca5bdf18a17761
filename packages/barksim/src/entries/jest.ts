/**
 * `assertHolds` for jest. jest gives each test file its own globals and modules, in which a simulation cannot replace
 * clocks and sockets. The scenario therefore runs in a child process. This entry is bundled as CommonJS.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { serialize } from 'node:v8';
import type { SimulationOptions } from '../test-runners/options.ts';
import { SimulationError } from '../test-runners/simulation-error.ts';
import { whenAwaited } from '../test-runners/when-awaited.ts';

const CHILD = path.join(import.meta.dirname, 'jest-child.js');

/**
 * Runs a scenario in a child process, with the checks of `assertHolds` of `barksim`. `scenario` is the name of a scenario
 * of the project, or the path of a file that exports one scenario.
 *
 * Await or return the result. The time limit of jest does not apply, but each run has one.
 *
 * @example
 * import { assertHolds } from 'barksim/jest';
 *
 * await assertHolds('sim/counter.sim.ts', { seeds: 200 });
 */
export function assertHolds(scenario: string | URL, options: SimulationOptions = {}): Promise<void> {
  return whenAwaited(async () => {
    const isUrl = typeof scenario === 'object' && scenario !== null && 'href' in scenario;
    if (typeof scenario !== 'string' && !isUrl)
      throw new SimulationError(
        "barksim/jest takes the name or the file of a scenario, which runs outside of jest: write assertHolds('sim/store.sim.ts')",
      );
    // Synchronous, so that neither the time limit nor the fake timers of jest have an effect.
    const { status, signal, output, error } = spawnSync(process.execPath, [CHILD], {
      input: serialize({ scenario: String(scenario), isUrl, options }),
      stdio: ['pipe', 'inherit', 'inherit', 'pipe'],
      // jest gives tests a copy of the environment.
      env: process.env,
      encoding: 'utf8',
    });
    if (error !== undefined) throw error;
    if (!output[3])
      throw new SimulationError(`the simulation ended without a result, with ${signal ?? `status ${status}`}`);
    const failure = JSON.parse(output[3]) as { message: string; stack: string } | null;
    if (failure !== null) throw Object.assign(new SimulationError(failure.message), { stack: failure.stack });
  });
}
