/** A memcached server. A connection may use the text protocol and the binary protocol. */
import type { Server } from 'node:net';
import { listen, type ListenOptions } from '../listen.ts';
import { handleBinary, REQUEST_MAGIC } from './binary-protocol.ts';
import { Cache } from './cache.ts';
import { handleText } from './text-protocol.ts';

export function startMemcached(options: ListenOptions): Server {
  const cache = new Cache();
  return listen(options, (connection) => ({
    onInput(input) {
      for (;;) {
        const handle = input.peek() === REQUEST_MAGIC ? handleBinary : handleText;
        const reply = input.tryParse(() => handle(input, cache));
        if (reply === undefined) return;
        if (reply === null) return connection.close();
        if (reply.length > 0) connection.send(reply);
      }
    },
  }));
}
