/** TLS on streams other than sockets, and servers that are built without `new`. */
import { expect, it } from 'vitest';
import { runPrograms } from '../support/run-programs.ts';

it.each([3, 400_000])('exchanges an HTTPS request of %i bytes and its response over a duplex pair', async (length) => {
  const main = `
    import https from 'node:https';
    import { duplexPair } from 'node:stream';
    import { text } from 'node:stream/consumers';
    import tls from 'node:tls';
    const [near, far] = duplexPair();
    https
      .createServer({}, async (request, response) => response.end(String((await text(request)).length)))
      .emit('connection', far);
    https
      .request({ method: 'POST', createConnection: () => tls.connect({ socket: near }) })
      .on('response', async (response) => console.log(await text(response)))
      .end('x'.repeat(${length}));`;
  const { output } = await runPrograms({ main });
  expect(output).toEqual({ main: [String(length)] });
});

it.each([
  ['https', `(request, response) => response.end(String(request.socket.encrypted))`],
  ['tls', `(socket) => socket.resume().end('HTTP/1.1 200 OK\\r\\n\\r\\n' + socket.encrypted)`],
])('serves TLS from an ES5-style subclass of %s.Server', async (name, listener) => {
  const server = `
    import { Server } from 'node:${name}';
    import { inherits } from 'node:util';
    function Subclass(...args) { Server.call(this, ...args); }
    inherits(Subclass, Server);
    new Subclass({}, ${listener}).listen(443);`;
  const client = `
    import https from 'node:https';
    import { text } from 'node:stream/consumers';
    https.get('https://server/', async (response) => console.log(await text(response)));`;
  const { output } = await runPrograms({ server, client });
  expect(output).toEqual({ server: [], client: ['true'] });
});
