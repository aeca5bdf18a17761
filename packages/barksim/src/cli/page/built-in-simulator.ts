/** The simulator inside the page of a built-in scenario. Runs in a worker of the browser. */
import { findScenario } from '@barksim/scenarios';
import { serveSimulator, type WorkerScope } from '@barksim/view/simulator';

serveSimulator(async (name) => findScenario(name), globalThis as unknown as WorkerScope);
