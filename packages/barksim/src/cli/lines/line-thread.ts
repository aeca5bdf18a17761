/** A thread that loads a scenario with instrumented code and serves `LineDebugger` or `traceHandlers`. */
import { Console } from 'node:console';
import module from 'node:module';
import { Writable } from 'node:stream';
import v8 from 'node:v8';
import { isTracingThread, serveLines, StopTracker } from '@barksim/debugger';
import { isExposing, trackStops } from '@barksim/processes';
import { registerTypeScriptHooks } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';
import { createLoadHook } from './stop-hooks.ts';

// Discard the scenario's output. The main thread already showed it, and every execution here would repeat it.
globalThis.console = new Console(new Writable({ write: (_chunk, _encoding, done) => done() }));

const data = { tracksReads: isTracingThread() };
// A thread doesn't inherit the compile cache. A trace is so short that compiling the modules would be most of its time.
if (data.tracksReads) module.enableCompileCache();
else {
  // Escape analysis optimizes scopes away, which would leave the inspector with no variables to show.
  v8.setFlagsFromString('--no-turbo-escape');
  v8.setFlagsFromString('--no-maglev-escape-analysis');
}

const tracker = new StopTracker(isExposing);
trackStops(tracker, data);
// Order matters, because each hook receives the output of the ones registered before it.
await registerTypeScriptHooks();
module.registerHooks({ load: createLoadHook(data.tracksReads) });

await serveLines(tracker, async (catalogUrl, name) => {
  const catalog = (await import(catalogUrl)) as { findScenario(name: string): Scenario | undefined };
  return catalog.findScenario(name);
});
