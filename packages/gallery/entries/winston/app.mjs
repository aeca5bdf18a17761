// POST logs the request body, and GET counts the lines in all log files. Each file holds two lines.
import fs from 'node:fs';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import winston from 'winston';

const transport = new winston.transports.File({ filename: 'logs/app.log', maxsize: 60, lazy: true });
transport.on('fileclosed', () => console.log('winston closes the full file'));
const logger = winston.createLogger({ transports: [transport] });

async function handle(request) {
  if (request.method === 'POST') {
    logger.info(await text(request));
    return 'logged';
  }
  const texts = fs.readdirSync('logs').map((name) => fs.readFileSync(`logs/${name}`, 'utf8'));
  return String(texts.join('').split('\n').length - 1);
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
server.listen(80);
