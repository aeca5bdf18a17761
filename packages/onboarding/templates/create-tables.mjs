// Runs your migrations before the first start of the service, because its SQLite database is on the simulated disk.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const DONE = '.tables-created';

if (isMainThread && !fs.existsSync(DONE)) {
  for (const [file, ...args] of JSON.parse(process.env.BARKSIM_MIGRATIONS)) {
    const [status] = await once(fork(file, args, { execArgv: [] }), 'exit');
    if (status !== 0) throw new Error(`${file} ${args.join(' ')} has failed`);
  }
  fs.writeFileSync(DONE, '');
}
