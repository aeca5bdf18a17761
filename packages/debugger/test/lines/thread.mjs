/** The line debugger's thread for `doubler.mjs`. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import vm from 'node:vm';
import { isTracingThread, serveLines, StopTracker } from '@barksim/debugger';
import { addLineStops, TRACKER } from '@barksim/processes/line-stops';
import { QUIET_LINK } from '@barksim/sim-core';

const tracker = new StopTracker(() => false);
vm.runInThisContext(`let ${TRACKER}; (tracker) => { ${TRACKER} = tracker; }`)(tracker);

await serveLines(tracker, async (url, name) => {
  const file = fileURLToPath(url);
  const locate = (line, column) => ({ file, line, column });
  const options = { sourceType: 'module', locate, stopsAtTopLevel: false, tracksReads: isTracingThread() };
  const code = addLineStops(fs.readFileSync(file, 'utf8'), options);
  const { doubler } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  return doubler(QUIET_LINK, name);
});
