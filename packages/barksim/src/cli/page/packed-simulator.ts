/**
 * The web worker that simulates a user's scenario in an exported HTML page. The scenario's code must already be in
 * `globalThis.packedModules`.
 */
import { serveSimulator, type WorkerScope } from '@barksim/view/simulator';
import { loadPackedScenarios, type PackedModule } from './packed-modules.ts';

const scope = globalThis as unknown as WorkerScope & { readonly packedModules: readonly PackedModule[] };

const scenarios = loadPackedScenarios(scope.packedModules);

serveSimulator(async (wanted) => (await scenarios).find(({ name }) => name === wanted), scope);
