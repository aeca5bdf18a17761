import { once } from 'node:events';
import http2 from 'node:http2';
import { show } from '../../show.mjs';

const EVENTS = ['continue', 'response', 'push', 'trailers', 'aborted', 'error', 'end', 'finish', 'close', 'timeout'];

/** Resolves when the stream closes, with its events in their order, its code and the number of bytes that it has read. */
export function watch(stream, { isRead = true } = {}) {
  const events = [];
  let bytes = 0;
  for (const name of EVENTS) stream.on(name, (value) => events.push(name === 'error' ? value.code : name));
  if (isRead) stream.on('data', (chunk) => (bytes += chunk.length));
  return new Promise((resolve) => stream.on('close', () => resolve([events.join(' '), stream.rstCode, bytes])));
}

/** Shows the results of `body`, which gets a server and a connected client. */
export async function withPair(title, body, serverOptions = {}) {
  const server = http2.createServer(serverOptions).listen(0);
  await once(server, 'listening');
  const client = http2.connect(`http://127.0.0.1:${server.address().port}`);
  const [[session]] = await Promise.all([once(server, 'session'), once(client, 'localSettings')]);
  show(title, ...(await Promise.all(await body({ server, session, client }))));
  client.close();
  await new Promise((resolve) => server.close(resolve));
}

/** Resolves with what `watch` says about the next stream of the server, which `handle` gets. */
export function serve(server, handle, options) {
  return new Promise((resolve) =>
    server.once('stream', (stream, headers) => {
      resolve(watch(stream, options));
      handle(stream, headers);
    }),
  );
}
