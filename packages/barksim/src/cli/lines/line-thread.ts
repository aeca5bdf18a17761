/** The thread that loads a scenario with stops in its code. It answers `LineDebugger` or `traceHandlers`. */
import { Console } from 'node:console';
import module from 'node:module';
import { Writable } from 'node:stream';
import v8 from 'node:v8';
import { isTracingThread, serveLines, StopTracker } from '@barksim/debugger';
import { isExposing, trackStops } from '@barksim/processes';
import { registerTypeScriptHooks } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';

/** Undefined in Node.js 20. */
const { registerHooks } = module as { registerHooks?: (hooks: object) => void };

// The output of the scenario was shown when the main thread ran it. Here it would pile up with each execution.
globalThis.console = new Console(new Writable({ write: (_chunk, _encoding, done) => done() }));

const data = { tracksReads: isTracingThread() };
if (!data.tracksReads) {
  // Optimized code does not allocate a scope that nothing keeps. The inspector then finds no variables in its frame.
  v8.setFlagsFromString('--no-turbo-escape');
  if (Number.parseInt(process.versions.v8) >= 13) v8.setFlagsFromString('--no-maglev-escape-analysis');
}

const tracker = new StopTracker(isExposing);
trackStops(tracker, data);
// Later hooks get the results of earlier ones.
await registerTypeScriptHooks();
if (registerHooks === undefined) module.register(import.meta.resolve('./stop-hooks.js'), { data });
else {
  const hooks = await import('./stop-hooks.ts');
  hooks.initialize(data);
  registerHooks(hooks);
}

await serveLines(tracker, async (catalogUrl, name) => {
  const catalog = (await import(catalogUrl)) as { findScenario(name: string): Scenario | undefined };
  return catalog.findScenario(name);
});
