// npm install @logdna/tail-file@4.0.2 && node reproduce.mjs
// The bug is a race, so this tries up to 500 rotations, waiting for tail-file to notice each one.
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import TailFile from '@logdna/tail-file';

process.chdir(fs.mkdtempSync(`${os.tmpdir()}/reproduce-`));
const directory = process.cwd();
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

for (let rotation = 1; rotation <= 500; rotation += 1) {
  fs.writeFileSync('app.log', 'A\n');
  let delivered = '';
  const tail = new TailFile('app.log', { encoding: 'utf8', pollFileIntervalMs: 5, startPos: 0 });
  tail.on('data', (lines) => (delivered += lines));
  await tail.start();
  fs.appendFileSync('app.log', 'B\n');
  fs.writeFileSync('new.log', 'C\nD\n');

  const rotateAt = performance.now() + Math.random() * 7;
  while (performance.now() < rotateAt) await nextTurn();
  fs.renameSync('app.log', 'old.log');
  fs.renameSync('new.log', 'app.log');
  while (!delivered.endsWith('C\nD\n')) await once(tail, 'flush');
  await once(tail, 'flush');
  await tail.quit();

  if (delivered !== 'A\nB\nC\nD\n') {
    console.log(`rotation ${rotation}: wrote A B C D, got ${delivered.trim().replaceAll('\n', ' ')}`);
    process.exit(1);
  }
}
console.log('all lines arrived');
