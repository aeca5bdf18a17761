/** The simulator embedded in the page for a user's scenario. Runs in a web worker, after the packed modules. */
import { serveSimulator, type WorkerScope } from '@barksim/view/simulator';
import { loadPackedScenarios, type PackedModule } from './packed-modules.ts';

const scope = globalThis as unknown as WorkerScope & { readonly packedModules: readonly PackedModule[] };

const scenarios = loadPackedScenarios(scope.packedModules);

serveSimulator(async (wanted) => (await scenarios).find(({ name }) => name === wanted), scope);
