/** Terminates TLS in front of PostgreSQL so that barksim can read the statements from real and simulated clients. */
import type net from 'node:net';
import type { SecureContext } from 'node:tls';

/** The SSLRequest message, which is the shortest message that a client can start with. */
const TLS_REQUEST = Buffer.from('0000000804d2162f', 'hex');

/** Waits for the client's first bytes, then calls `serve` with a plaintext socket. */
export function offerTls(client: net.Socket, serve: (plain: net.Socket) => void, secureContext?: SecureContext): void {
  let start = Buffer.alloc(0);
  const onData = (bytes: Buffer): void => {
    start = Buffer.concat([start, bytes]);
    if (start.length < TLS_REQUEST.length) return;
    client.off('data', onData);
    if (!start.equals(TLS_REQUEST)) {
      serve(client);
      return client.unshift(start);
    }
    client.write('S');
    // Load the module lazily, because most servers don't need it and it would slow down every boot.
    const { TLSSocket } = process.getBuiltinModule('node:tls');
    serve(new TLSSocket(client, { isServer: true, secureContext }));
  };
  client.on('error', () => {}).on('data', onData);
}
