// Logs a little more than fits in one file. Every line must be in a file or in an archive.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { always } from 'barksim/inside';
import winston from 'winston';
import DailyRotateFile from 'winston-daily-rotate-file';

const LINES = 40;
const transport = new DailyRotateFile({ filename: 'logs/app-%DATE%.log', maxSize: '1k', zippedArchive: true });
const logger = winston.createLogger({ transports: [transport] });
transport.on('rotate', () => console.log('the log is full, and a new one starts'));
transport.on('archive', () => console.log('the full log is compressed and deleted'));

await sleep(1000);
console.log(`logs ${LINES} lines`);
for (let line = 1; line <= LINES; line += 1) logger.info(`line ${line}`);
await sleep(1000);

console.log('counts the lines in all logs and archives');
const read = (name) => (name.endsWith('.gz') ? gunzipSync(fs.readFileSync(name)) : fs.readFileSync(name));
const files = fs.readdirSync('logs').filter((name) => name.startsWith('app'));
const found =
  files
    .map((name) => read(`logs/${name}`))
    .join('')
    .split('\n').length - 1;
always(found === LINES, 'every line is kept', `${found} of ${LINES} lines are left`);
