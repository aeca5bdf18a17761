import { once } from 'node:events';
import http2 from 'node:http2';
import net from 'node:net';
import { TLSSocket } from 'node:tls';
import { show } from '../show.mjs';
import { serve, watch, withPair } from './support/pair.mjs';

const errorOf = (emitter) => once(emitter, 'error').then(([{ code, message }]) => [code, message]);

await withPair(
  'settings and a ping',
  async ({ client }) => {
    const echo = await new Promise((resolve) =>
      client.ping(Buffer.from('12345678'), (_error, _millis, payload) => resolve(String(payload))),
    );
    return [echo, client.remoteSettings, client.localSettings];
  },
  { settings: { maxConcurrentStreams: 7, initialWindowSize: 1_000 } },
);

await withPair(
  'requests wait for the limit of streams',
  async ({ server, client }) => {
    const order = [];
    server.on('stream', (stream) => {
      order.push(`start ${stream.id}`);
      setTimeout(() => {
        order.push(`end ${stream.id}`);
        stream.end('done');
      }, 5);
    });
    await Promise.all([1, 2, 3].map(() => watch(client.request())));
    return order;
  },
  { settings: { maxConcurrentStreams: 1 } },
);

await withPair('a graceful close finishes the open stream', ({ server, session, client }) => {
  const served = serve(server, (stream) => {
    session.close();
    client.once('goaway', () => setTimeout(() => stream.end('late'), 5));
  });
  return [served.then(() => 'closed'), watch(client.request()), once(client, 'goaway'), once(client, 'close')];
});

await withPair('GOAWAY with an error', ({ server, session, client }) => {
  server.on('stream', (stream) => {
    stream.on('error', () => {});
    session.goaway(http2.constants.NGHTTP2_ENHANCE_YOUR_CALM, 1, Buffer.from('why'));
  });
  return [
    watch(client.request()),
    new Promise((resolve) => client.on('goaway', (...all) => resolve(all))),
    errorOf(client),
  ];
});

const vanishing = http2.createServer().listen(0);
await once(vanishing, 'listening');
const abandoned = http2.connect(`http://127.0.0.1:${vanishing.address().port}`);
abandoned.on('close', () => show('the socket has closed'));
const [[socket]] = await Promise.all([once(vanishing, 'connection'), once(abandoned, 'localSettings')]);
await new Promise((resolve) => abandoned.ping(resolve));
socket.destroy();
await once(abandoned, 'close');
vanishing.close();

const plain = net.createServer((socket) => socket.resume().end('HTTP/1.1 400 Bad Request\r\n\r\n')).listen(0);
await once(plain, 'listening');
show('a server without HTTP/2', await errorOf(http2.connect(`http://127.0.0.1:${plain.address().port}`)));
plain.close();

await withPair('a plain socket is not a TLSSocket', async ({ client }) => [client.socket instanceof TLSSocket]);
