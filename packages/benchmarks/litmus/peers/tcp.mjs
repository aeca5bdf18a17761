// The TCP cases. Node `n2` publishes a message every 200 ms, and `n1` subscribes.
import assert from 'node:assert/strict';
import net from 'node:net';
import os from 'node:os';
import { always } from 'barksim/inside';
import { PORT, serve } from '../stores/serve.mjs';
import { TICK_MILLIS } from './protocols.mjs';

const FEED_PORT = 7002;
const { CASE, VARIANT, PROMISE } = process.env;
const messageBytes = Number(process.env.MESSAGE_BYTES);
const makesMistake = (name) => CASE === name && VARIANT === 'buggy';
let heardMillis = 0;

function subscribe() {
  const socket = net.connect(FEED_PORT, 'n2').on('error', () => {});
  socket.on('close', () => setTimeout(subscribe, TICK_MILLIS));
  socket.setTimeout(2_000, () => {
    // The mistake: the subscriber expects to be told when its connection breaks.
    if (socket.connecting || !makesMistake('tcp/half-open')) socket.destroy();
  });
  socket.on('data', ({ length }) => {
    heardMillis = performance.now();
    // The mistake: the subscriber expects each read to end where a message ends.
    always(!makesMistake('tcp/short-read') || length % messageBytes === 0, PROMISE, 'it got part of a message');
  });
}

function publish() {
  let subscriber;
  const server = net.createServer((socket) => {
    subscriber?.destroy();
    subscriber = socket.on('error', () => {});
  });
  server.listen(FEED_PORT);
  setInterval(() => subscriber?.writable && subscriber.write('x'.repeat(messageBytes)), TICK_MILLIS);
}

/** The client of `send_then_exit` in peers.c. */
function download() {
  let receivedBytes = 0;
  const socket = net.connect(PORT, 'server').on('error', () => {});
  socket.on('data', ({ length }) => (receivedBytes += length));
  socket.on('close', () => assert.equal(receivedBytes, messageBytes));
}

if (CASE === 'correct/send-then-exit') setTimeout(download, 1_000);
else {
  if (os.hostname() === 'n1') subscribe();
  else publish();
  // Tells the test whether the feed is stuck.
  serve(() => Number(performance.now() - heardMillis > 1_000));
}
