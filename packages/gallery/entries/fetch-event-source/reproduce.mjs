// npm install @microsoft/fetch-event-source@2.0.1 && node reproduce.mjs
import { once } from 'node:events';
import http from 'node:http';
import { fetchEventSource } from '@microsoft/fetch-event-source';

// The package is written for browsers, so it expects `window`.
globalThis.window = globalThis;

const event = (id) => `id: ${id}\ndata: order ${id}\n\n`;
const server = http.createServer((request, response) => {
  const last = request.headers['last-event-id'];
  response.writeHead(200, { 'content-type': 'text/event-stream' });
  if (last !== undefined) return void response.write(event(Number(last) + 1));
  // The first connection breaks in the middle of event 2.
  response.write(event(1) + event(2).slice(0, 12));
  setTimeout(() => response.destroy(), 500);
});
await once(server.listen(0, '127.0.0.1'), 'listening');

await fetchEventSource(`http://127.0.0.1:${server.address().port}`, {
  openWhenHidden: true,
  onmessage({ id }) {
    console.log(`event ${id}`);
    if (id !== '1') process.exit(id === '2' ? 0 : 1);
  },
});
