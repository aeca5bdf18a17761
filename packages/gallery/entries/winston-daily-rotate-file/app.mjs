// POST /log/40 logs 40 lines. GET counts the lines in all logs and archives.
import fs from 'node:fs';
import http from 'node:http';
import { gunzipSync } from 'node:zlib';
import winston from 'winston';
import DailyRotateFile from 'winston-daily-rotate-file';

const transport = new DailyRotateFile({ filename: 'logs/app-%DATE%.log', maxSize: '1k', zippedArchive: true });
const logger = winston.createLogger({ transports: [transport] });
transport.on('rotate', () => console.log('the log is full, and a new one starts'));
transport.on('archive', () => console.log('the full log is compressed and deleted'));

const read = (name) => (name.endsWith('.gz') ? gunzipSync(fs.readFileSync(name)) : fs.readFileSync(name));

async function handle({ method, url }) {
  if (method === 'POST') {
    for (let line = 1; line <= Number(url.split('/')[2]); line += 1) logger.info(`line ${line}`);
    return 'logged';
  }
  const files = fs.readdirSync('logs').filter((name) => name.startsWith('app'));
  const text = files.map((name) => read(`logs/${name}`)).join('');
  return String(text.split('\n').length - 1);
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
server.listen(80);
