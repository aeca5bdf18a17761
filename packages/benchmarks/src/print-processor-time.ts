/** Prints the CPU time in microseconds as the last line of standard error. Load it with `node --import`. */
import fs from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { treeSeconds } from './real-servers/tree-time.ts';

if (isMainThread) process.on('exit', () => fs.writeSync(2, `\n${Math.round(treeSeconds() * 1e6)}`));
