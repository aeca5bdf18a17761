/** Chooses the script that an HTML report uses to re-execute its run in a web worker. */
import vm from 'node:vm';
import { nodeKindsOf } from '@barksim/sim-core';
import type {
  DifferentRun,
  OpenRun,
  SavedRun,
  SimulatorReply,
  SimulatorCall,
  WorkerScope,
} from '@barksim/view/simulator';
import { maskText } from '@barksim/wire';
import type { FoundScenario } from '../../project/catalog.ts';
import { packScenario } from './pack-scenario.ts';
import { readPagePart } from './page-parts.ts';

/**
 * Returns the simulator's source code, or undefined if the HTML report can't execute the run because the scenario needs
 * Node.js or contains a credential. `catalogUrl` points to the user's scenario file, if there is one.
 */
export async function findSimulator(
  { scenario, catalogUrl }: Pick<FoundScenario, 'scenario' | 'catalogUrl'>,
  saved: SavedRun,
): Promise<string | undefined> {
  if (!nodeKindsOf(scenario).every(({ runsOn }) => runsOn.includes('browser'))) return undefined;
  const file = URL.canParse(catalogUrl) ? new URL(catalogUrl).searchParams.get('file') : null;
  if (file === null) return readPagePart('built-in-simulator.js');
  try {
    const packed = packScenario(file);
    // Don't embed code that contains credentials. Masking could break it, and wouldn't hide values computed at run
    // time.
    if (maskText(packed) !== packed) return undefined;
    const program = packed + readPagePart('packed-simulator.js');
    return 'run' in (await openLikeBrowser(program, saved)) ? program : undefined;
  } catch {
    return undefined;
  }
}

/** Executes the run with only the globals that a browser would have. */
function openLikeBrowser(program: string, saved: SavedRun): Promise<OpenRun | DifferentRun> {
  return new Promise((resolve, reject) => {
    const scope: WorkerScope = {
      onmessage: null,
      postMessage({ result, error }: SimulatorReply) {
        if (error === undefined) resolve(result as OpenRun | DifferentRun);
        else reject(new Error(error));
      },
    };
    // In a contextified object, each use of a global such as `Object` is slow.
    const context = vm.createContext(vm.constants.DONT_CONTEXTIFY);
    Object.assign(context, scope, { structuredClone, TextDecoder, TextEncoder, URL, atob, btoa });
    vm.runInContext(program, context);
    (context as WorkerScope).onmessage?.({ data: { id: 0, name: 'open', args: [saved] } satisfies SimulatorCall });
  });
}
