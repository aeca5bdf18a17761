import { once } from 'node:events';
import http2 from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { serve, watch, withPair } from './support/pair.mjs';

const { NGHTTP2_CANCEL, NGHTTP2_REFUSED_STREAM } = http2.constants;
const POST = { ':method': 'POST' };

await withPair('a response with trailers', ({ server, client }) => {
  const request = client.request(POST).end('question');
  const served = serve(server, (stream) =>
    stream.on('end', () => {
      stream.respond({ link: ['a', 'b'] }, { waitForTrailers: true, sendDate: false });
      stream.on('wantTrailers', () => stream.sendTrailers({ outcome: 'fine' })).end('answer');
    }),
  );
  return [served, watch(request), once(request, 'response'), once(request, 'trailers')];
});

await withPair('the client cancels', ({ server, client }) => {
  const request = client.request();
  request.once('data', () => request.close(NGHTTP2_CANCEL));
  return [serve(server, (stream) => stream.write('a')), watch(request)];
});

await withPair('the server refuses', ({ server, client }) => [
  serve(server, (stream) => stream.close(NGHTTP2_REFUSED_STREAM)),
  watch(client.request()),
]);

await withPair('a body is shorter than announced', ({ server, client }) => [
  serve(server, (stream) => {
    stream.respond({ 'content-length': 5 });
    stream.end('abc');
  }).then(() => 'closed'),
  watch(client.request()),
]);

await withPair('a writer waits for the reader', async ({ server, client }) => {
  const request = client.request();
  const [stream] = await once(server, 'stream');
  stream.end(Buffer.alloc(300_000));
  await sleep(50);
  return [stream.writableFinished, watch(request), watch(stream)];
});

await withPair('a pushed stream', ({ server, client }) => [
  serve(server, (stream) => {
    stream.pushStream({ ':path': '/more' }, (_error, pushed) => pushed.end('more'));
    stream.end('main');
  }).then(() => 'closed'),
  watch(client.request()),
  new Promise((resolve) => client.on('stream', (pushed) => resolve(watch(pushed)))),
]);

await withPair('a timeout', ({ server, client }) => {
  const request = client.request();
  const served = serve(server, () => request.setTimeout(20, () => request.close(NGHTTP2_CANCEL)));
  return [served, watch(request)];
});

await withPair('a file', ({ server, client }) => [
  serve(server, (stream) => stream.respondWithFile('package.json')).then(() => 'closed'),
  watch(client.request()),
]);

await withPair('requests and responses', async ({ server, client }) => {
  const request = client.request({ ...POST, ':path': '/a?b', expect: '100-continue' });
  request.on('continue', () => request.end('body'));
  const watched = watch(request);
  const [incoming, response] = await once(server, 'request');
  const body = (await incoming.toArray()).join('');
  response.writeHead(201).end(body);
  return [incoming.httpVersion, incoming.url, body, watched];
});
