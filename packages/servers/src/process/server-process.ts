import type { ProcessContext } from '@barksim/processes';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { SETTINGS_VARIABLE } from './settings.ts';

/** Defines a node that runs one of barksim's own Node.js servers. `program` must point into `dist`, even in tests. */
export function serverProcess(program: URL, settingsFor: (context: ProcessContext) => object): NodeProcess {
  const env = (context: ProcessContext) => ({ [SETTINGS_VARIABLE]: JSON.stringify(settingsFor(context)) });
  const server = nodeProcess(program, { env, onError: 'report' });
  return Object.assign(server, { isReadyMade: true });
}
