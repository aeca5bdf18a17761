// npm install winston@3.19.0 && node reproduce.mjs
// Logs five lines to files that hold two lines each.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import winston from 'winston';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

const transport = new winston.transports.File({ filename: path.join(directory, 'app.log'), maxsize: 1000, lazy: true });
const logger = winston.createLogger({ transports: [transport] });
for (let i = 0; i < 5; i += 1) {
  logger.info('x'.repeat(500));
  await sleep(300);
}

const texts = fs.readdirSync(directory).map((name) => fs.readFileSync(path.join(directory, name), 'utf8'));
const count = texts.join('').split('\n').length - 1;
console.log(`the files have ${count} of 5 lines`);
process.exit(count === 5 ? 0 : 1);
