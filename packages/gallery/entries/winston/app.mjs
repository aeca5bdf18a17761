// Logs five lines at random times. A file has room for two of them.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import winston from 'winston';

const LINES = 5;

const transport = new winston.transports.File({ filename: 'logs/app.log', maxsize: 1000, lazy: true });
transport.on('fileclosed', () => console.log('winston closes the full file'));
const logger = winston.createLogger({ transports: [transport] });

for (let line = 1; line <= LINES; line += 1) {
  await sleep(100 + Math.random() * 500);
  console.log(`logs line ${line}`);
  logger.info('x'.repeat(500));
}

await sleep(5000);
console.log('counts the lines in all log files');
const texts = fs.readdirSync('logs').map((name) => fs.readFileSync(`logs/${name}`, 'utf8'));
const count = texts.join('').split('\n').length - 1;
always(count === LINES, 'each line is in a file', `the files have ${count} of ${LINES} lines`);
