// npm install winston-daily-rotate-file@5.0.0 winston@3.19.0 && node reproduce.mjs
// The bug is a race between threads, so this rotates the log up to 2,000 times. Results vary from run to run.
import fs from 'node:fs';
import os from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import winston from 'winston';
import DailyRotateFile from 'winston-daily-rotate-file';

process.chdir(fs.mkdtempSync(`${os.tmpdir()}/reproduce-`));
const directory = process.cwd();
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const transport = new DailyRotateFile({ filename: 'logs/app-%DATE%.log', maxSize: '1k', zippedArchive: true });
const logger = winston.createLogger({ transports: [transport] });

const LINES = 50_000;
for (let line = 0; line < LINES; line += 1) {
  if (line % 20 === 0) await sleep(3);
  logger.info(`line ${line}`);
}
await sleep(3000);

const read = (name) => (name.endsWith('.gz') ? gunzipSync(fs.readFileSync(name)) : fs.readFileSync(name));
const files = fs.readdirSync('logs').filter((name) => name.startsWith('app'));
const found =
  files
    .map((name) => read(`logs/${name}`))
    .join('')
    .split('\n').length - 1;
console.log(`${found} of ${LINES} lines are in ${files.length} files`);
process.exit(found === LINES ? 0 : 1);
