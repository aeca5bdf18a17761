/** For `node --import`: prints the processor time of all threads as the last line of standard error, in microseconds. */
import fs from 'node:fs';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) {
  process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    fs.writeSync(2, `\n${user + system}`);
  });
}
