import type { ProcessContext } from '@barksim/processes';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { SETTINGS_VARIABLE } from './settings.ts';

/** Returns a node for a server that is a Node.js program of barksim. `program` is compiled, also for the tests. */
export function serverProcess(program: URL, settingsFor: (context: ProcessContext) => object): NodeProcess {
  const env = (context: ProcessContext) => ({ [SETTINGS_VARIABLE]: JSON.stringify(settingsFor(context)) });
  const server = nodeProcess(program, { env, onError: 'report' });
  return Object.assign(server, { isReadyMade: true });
}
