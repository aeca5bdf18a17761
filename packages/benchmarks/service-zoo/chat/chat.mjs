// Publishes chat messages to Redis and serves the messages that it receives as a subscriber.
import net from 'node:net';
import { redis } from '../lib/redis.mjs';
import { serve } from '../lib/serve.mjs';

const messages = [];

function connect(channels) {
  const socket = net.connect({ host: 'redis', port: 6379, keepAlive: true, keepAliveInitialDelay: 30_000 });
  const subscribed = [];
  let rest = '';
  socket.on('connect', () => {
    for (const channel of channels) {
      socket.write(`*2\r\n$9\r\nSUBSCRIBE\r\n$${channel.length}\r\n${channel}\r\n`);
      subscribed.push(channel);
    }
  });
  socket.setEncoding('utf8').on('data', (text) => {
    const lines = (rest + text).split('\r\n');
    rest = lines.pop();
    for (const line of lines) {
      if (line.startsWith('{')) messages.push(JSON.parse(line));
      if (line.startsWith('-')) socket.destroy(new Error(line));
    }
  });
  socket.on('error', (error) => console.error(error.message));
  socket.on('close', () => setTimeout(connect, 500, subscribed));
}

connect(['lobby']);

serve({
  'POST /messages': async ({ body: { text } }) => {
    await redis('PUBLISH', 'lobby', JSON.stringify({ text }));
    return [204];
  },
  'GET /messages': () => [200, messages.slice(-50)],
});
