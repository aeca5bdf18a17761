const { AsyncLocalStorage } = require('node:async_hooks');
const { execFile } = require('node:child_process');
const dgram = require('node:dgram');
const fs = require('node:fs');
const http = require('node:http');
const http2 = require('node:http2');
const net = require('node:net');
const { Worker } = require('node:worker_threads');

const storage = new AsyncLocalStorage();
const seen = new Set();
const see = (name) => seen.add(`${name}: ${storage.getStore()}`);

function watch(name, emitter, ...events) {
  for (const event of events) emitter.on(event, () => see(`${name} ${event}`));
  return emitter;
}

storage.run('server', () => {
  const server = net.createServer((socket) => watch('accepted', socket, 'data').resume());
  watch('server', server, 'connection', 'close').listen(0, () => {
    const socket = storage.run('client', () => net.connect(server.address().port));
    watch('client', socket, 'connect', 'end', 'close').on('close', () => server.close());
    socket.on('connect', () => storage.run('writer', () => socket.end(Buffer.alloc(1_000_000))));
  });
});

const web = http
  .createServer((_request, response) => response.end())
  .listen(0, async () => {
    // The second request reuses the connection.
    for (const name of ['first', 'second'])
      await new Promise((resolve) => {
        const request = storage.run(name, () => http.get({ port: web.address().port }));
        request.on('response', (response) => watch('response', response, 'end').on('close', resolve).resume());
      });
    web.close();
  });

// A request's `end` event comes from the parser, and so loses the context that the handler has set.
const upload = http.createServer((request, response) =>
  storage.run('handler', () => watch('upload', request.resume(), 'end').on('end', () => response.end())),
);
upload.listen(0, () =>
  http
    .request({ port: upload.address().port, method: 'POST' }, (response) =>
      response.resume().on('end', () => upload.close()),
    )
    .end('body'),
);

storage.run('HTTP/2 server', () => {
  const server = http2.createServer().on('stream', (stream) => {
    see('handler');
    stream.respond();
    stream.end('a');
  });
  server.listen(0, () => {
    const session = storage.run('session', () => http2.connect(`http://localhost:${server.address().port}`));
    session.on('connect', () => {
      const stream = storage.run('stream', () => session.request());
      watch('stream', stream, 'response', 'data', 'end', 'close').on('close', () =>
        session.close(() => server.close()),
      );
    });
  });
});

storage.run('caller', () => {
  watch('refused', http.get('http://127.0.0.1:1'), 'error');
  execFile(process.execPath, ['-e', '0'], () => see('execFile'));
  const worker = new Worker('require("node:worker_threads").parentPort.postMessage(1)', { eval: true });
  watch('worker', worker, 'online', 'message', 'exit');
  const { port1, port2 } = new MessageChannel();
  watch('port', port1, 'message').on('message', () => port1.close());
  port2.postMessage(1);
  const udp = watch('udp', dgram.createSocket('udp4'), 'message').on('message', () => udp.close());
  udp.bind(0, () => udp.send('a', udp.address().port));
  fs.writeFileSync('watched', '');
  const watcher = watch('watcher', fs.watch('watched'), 'change').on('change', () => watcher.close());
});
fs.appendFileSync('watched', 'a');

process.on('uncaughtException', (error) => see(error.name));
process.once('beforeExit', () => storage.run('tick', () => setTimeout(() => process.nextTick(() => null.field), 1)));
process.on('exit', () => {
  see('exit');
  for (const line of [...seen].sort()) console.log(line);
});
