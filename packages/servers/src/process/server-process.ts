import { nodeProcess, type NodeProcess } from '@barksim/services';
import { SETTINGS_VARIABLE } from './settings.ts';

/** Returns a node for a server that is a Node.js program of barksim. `program` is compiled, also for the tests. */
export function serverProcess(program: URL, settings: object): NodeProcess {
  const server = nodeProcess(program, { env: { [SETTINGS_VARIABLE]: JSON.stringify(settings) }, onError: 'report' });
  return Object.assign(server, { isReadyMade: true });
}
