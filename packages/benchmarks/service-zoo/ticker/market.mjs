// Sends its 100 quotes to each subscriber as one line of JSON: on connect, after each trade, and every 10 seconds.
import net from 'node:net';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const opening = Array.from({ length: 100 }, (_, number) => ({ symbol: `S${number}`, price: 100, currency: 'EUR' }));
const quotes = load('quotes.json', opening);
const subscribers = new Set();

function publish(sockets = subscribers) {
  for (const socket of sockets) socket.write(`${JSON.stringify(quotes)}\n`);
}

net
  .createServer((socket) => {
    subscribers.add(socket.resume());
    socket.on('error', (error) => console.error(error.message));
    socket.on('close', () => subscribers.delete(socket));
    publish([socket]);
  })
  .listen(7000);
setInterval(publish, 10_000);

serve({
  'GET /quotes': () => [200, quotes],
  'POST /trades': ({ body: { symbol, price } }) => {
    quotes.find((quote) => quote.symbol === symbol).price = price;
    save('quotes.json', quotes);
    publish();
    return [204];
  },
});
