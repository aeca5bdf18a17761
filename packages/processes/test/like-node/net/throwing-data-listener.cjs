// A handled error in a `data` listener stalls the request if the same read would have completed it.
const { AsyncLocalStorage } = require('node:async_hooks');
const { once } = require('node:events');
const http = require('node:http');
const net = require('node:net');
const { setTimeout: sleep } = require('node:timers/promises');

const HEAD = 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n';

const storage = new AsyncLocalStorage();
process.on('uncaughtException', ({ message }) => console.log('caught', message, storage.getStore()));

const server = http.createServer((request, response) => {
  storage.run('in the handler', () =>
    request.once('data', (chunk) => {
      throw new Error(String(chunk));
    }),
  );
  request.on('end', () => response.end());
});
server.on('clientError', ({ code }, socket) => {
  console.log(code);
  socket.destroy();
});

async function send(...parts) {
  const client = net.connect(server.address().port).setNoDelay();
  const closed = once(client, 'close');
  client.on('data', (data) => console.log(String(data).split('\r\n')[0]));
  for (const part of parts) {
    client.write(part);
    await sleep(50);
  }
  client.end();
  await closed;
  console.log('closed');
}

server.listen(0, async () => {
  await send(`${HEAD}ab`);
  await send(HEAD, 'ab');
  await send(`${HEAD}a`, 'b');
  server.close();
});
