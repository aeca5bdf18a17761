// The whole body and the client's FIN arrive before the handler starts to read.
const { once } = require('node:events');
const http = require('node:http');
const net = require('node:net');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');

const server = http.createServer((request, response) => {
  request.on('end', () => response.end());
  setTimeout(() => request.resume(), 100);
});
server.on('clientError', ({ code }) => console.log(code));

async function upload(bytes, acceptDelayMillis) {
  const listener = net.createServer({ allowHalfOpen: true, pauseOnConnect: true }, async (socket) => {
    await sleep(acceptDelayMillis);
    server.emit('connection', socket.resume());
  });
  await once(listener.listen(0), 'listening');
  const client = net.connect(listener.address().port);
  client.write(`POST / HTTP/1.1\r\nHost: a\r\nContent-Length: ${bytes}\r\n\r\n${'x'.repeat(bytes - 10)}`);
  await sleep(30);
  const response = await text(client.end('x'.repeat(10)));
  console.log(bytes, response.split('\r\n')[0] || 'no response');
  listener.close();
}

async function main() {
  // The server reads on to the FIN, and closes the connection.
  await upload(1_000, 0);
  // The request's buffer fills up, so the server stops reading before the FIN.
  await upload(100_000, 0);
  // The same happens if everything has arrived before the first read, which only takes 64 KB.
  await upload(200_000, 60);
}

main();
