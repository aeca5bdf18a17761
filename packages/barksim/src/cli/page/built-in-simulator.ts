/** The simulator embedded in a built-in scenario's page. Runs in a web worker. */
import { findScenario } from '@barksim/scenarios';
import { serveSimulator, type WorkerScope } from '@barksim/view/simulator';

serveSimulator(async (name) => findScenario(name), globalThis as unknown as WorkerScope);
