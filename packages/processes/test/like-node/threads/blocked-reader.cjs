// A socket delivers no more data while its `data` listener is blocked.
const net = require('node:net');
const { Worker } = require('node:worker_threads');

const worker = new Worker('setInterval(() => {}, 1000)', { eval: true });
const cell = new Int32Array(new SharedArrayBuffer(4));
let isBlocked = false;
let wasReentered = false;

async function onData() {
  wasReentered ||= isBlocked;
  isBlocked = true;
  Atomics.wait(cell, 0, 0, 10);
  isBlocked = false;
}

const server = net.createServer({ pauseOnConnect: true }, (socket) => {
  socket.on('data', onData).on('end', () => {
    console.log('reentered:', wasReentered);
    server.close();
    worker.terminate();
  });
  // Let more data arrive than fits in one read.
  setTimeout(() => socket.resume(), 100);
});
server.listen(0, () => net.connect(server.address().port).end(Buffer.alloc(100_000)).resume());
