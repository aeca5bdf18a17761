// npm install sonic-boom@5.0.2 && node reproduce.mjs
// Calls reopen() and end() while a write is in progress.
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import SonicBoom from 'sonic-boom';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const dest = path.join(directory, 'app.log');
const log = new SonicBoom({ dest });
await once(log, 'ready');

log.write('first\n');
log.reopen();
log.write('last\n');
log.end();

const isClosed = await Promise.race([once(log, 'close'), sleep(2000, false)]);
console.log(`${isClosed ? 'closed' : 'not closed'}, and the file has ${JSON.stringify(fs.readFileSync(dest, 'utf8'))}`);
process.exit(isClosed ? 0 : 1);
