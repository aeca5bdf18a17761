// The end of the body and the client's FIN both arrive before the server starts to read.
const http = require('node:http');
const net = require('node:net');

const BYTES = 100_000;

const server = http.createServer((request) => {
  request.on('end', () => {
    console.log('complete');
    server.close().closeAllConnections();
  });
  setTimeout(() => request.resume(), 100);
});
server.on('clientError', ({ code }) => console.log(code));
server.listen(0, () => {
  const client = net.connect(server.address().port).on('error', () => {});
  client.write(`POST / HTTP/1.1\r\nHost: a\r\nContent-Length: ${BYTES}\r\n\r\n${'x'.repeat(BYTES - 10)}`);
  setTimeout(() => client.end('x'.repeat(10)).resume(), 30);
});
