/**
 * `assertHolds` for Jest. Jest gives each test file its own globals and modules, in which a simulation can't replace
 * clocks and sockets, so the scenario runs in a child process. This entry point is bundled as CommonJS.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { serialize } from 'node:v8';
import type { SimulationOptions } from '../test-runners/options.ts';
import { SimulationError } from '../test-runners/simulation-error.ts';
import { whenAwaited } from '../test-runners/when-awaited.ts';

const CHILD = path.join(import.meta.dirname, 'jest-child.js');

/**
 * Works like `assertHolds` from `barksim`, but runs the scenario in a child process. `scenario` is the name of a
 * scenario in your project, or the path to a file that exports exactly one.
 *
 * Await or return the result. Jest's timeout doesn't apply, but each run has its own time limit.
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
        "barksim/jest runs the scenario outside Jest and needs a name or path: write assertHolds('sim/store.sim.ts')",
      );
    // Spawn synchronously so that Jest's timeout and fake timers can't interfere.
    const { status, signal, output, error } = spawnSync(process.execPath, [CHILD], {
      input: serialize({ scenario: isUrl ? fileURLToPath(scenario.href) : scenario, options }),
      stdio: ['pipe', 'inherit', 'inherit', 'pipe'],
      // Pass this explicitly, because Jest gives tests a copy of the environment.
      env: process.env,
      encoding: 'utf8',
    });
    if (error !== undefined) throw error;
    if (!output[3])
      throw new SimulationError(`the simulation exited without a result (${signal ?? `status ${status}`})`);
    const failure = JSON.parse(output[3]) as { message: string; stack: string } | null;
    if (failure !== null) throw Object.assign(new SimulationError(failure.message), { stack: failure.stack });
  });
}
