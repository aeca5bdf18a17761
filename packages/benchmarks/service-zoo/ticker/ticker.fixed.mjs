// Shows the latest quotes that it has received from a market.
import net from 'node:net';
import { serve } from '../lib/serve.mjs';

let quotes = [];
let rest = '';

function receive(text) {
  const lines = (rest + text).split('\n');
  rest = lines.pop();
  for (const line of lines) quotes = JSON.parse(line);
}

function connect() {
  rest = '';
  const socket = net.connect(7000, 'market').setEncoding('utf8');
  socket.setTimeout(30_000, () => socket.destroy());
  socket.on('data', receive);
  socket.on('error', (error) => console.error(error.message));
  socket.on('close', () => setTimeout(connect, 1000));
}

connect();

serve({ 'GET /quotes': () => [200, quotes] });
