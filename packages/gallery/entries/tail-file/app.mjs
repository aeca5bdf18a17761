// Follows a log that is rotated at a random time. Every line must arrive once, in order.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import TailFile from '@logdna/tail-file';
import { always } from 'barksim/inside';

const words = (text) => text.trim().replaceAll('\n', ' ');
let written = '';
let delivered = '';

function log(lines) {
  console.log(`logs ${words(lines)}`);
  fs.appendFileSync('app.log', lines);
  written += lines;
}

fs.writeFileSync('app.log', '');
const tail = new TailFile('app.log', { encoding: 'utf8', pollFileIntervalMs: 100 });
tail.on('data', (lines) => {
  console.log(`tail-file delivers ${words(lines)}`);
  delivered += lines;
});
await tail.start();

log('A\n');
await sleep(150);
log('B\n');
await sleep(Math.random() * 100);
await fs.promises.rename('app.log', 'old.log');
console.log('renames the log and starts a new one');
log('C\nD\n');
await sleep(500);
always(delivered === written, 'the lines are A B C D', `the lines are ${words(delivered)}`);
