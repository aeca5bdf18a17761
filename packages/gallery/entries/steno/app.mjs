// Saves its database every second. After a restart, the file may be old, but it must be complete.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { Writer } from 'steno';

const BYTES = 10_000;

if (!fs.existsSync('db')) {
  fs.writeFileSync('first', 'a'.repeat(BYTES), { flush: true });
  fs.renameSync('first', 'db');
  fs.fsyncSync(fs.openSync('.'));
}
const { size } = fs.statSync('db');
always(size === BYTES, 'the file is complete', `the file has ${size} of ${BYTES} bytes`);

const writer = new Writer('db');
for (;;) {
  await sleep(1000);
  await writer.write('b'.repeat(BYTES));
  console.log(`steno has replaced the file with ${BYTES} new bytes`);
}
