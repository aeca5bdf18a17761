// Writes to a log, reopens it and shuts down. The seed determines which steps run back to back.
import { once } from 'node:events';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import SonicBoom from 'sonic-boom';

const log = new SonicBoom({ dest: 'app.log' });
log.on('write', () => console.log('a write to the file finishes'));
await once(log, 'ready');

const steps = {
  'logs the first line': () => log.write('first\n'),
  'calls reopen() to rotate the log': () => log.reopen(),
  'logs the last line': () => log.write('last\n'),
  'calls end() to shut down': () => log.end(),
};
for (const [text, step] of Object.entries(steps)) {
  if (Math.random() < 0.5) await sleep(1);
  console.log(text);
  step();
}

await sleep(3000);
console.log('reads the log file');
always(fs.readFileSync('app.log', 'utf8') === 'first\nlast\n', 'end() writes all lines', 'the last line is missing');
