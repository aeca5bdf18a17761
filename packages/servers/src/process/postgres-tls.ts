/** Ends the TLS of a client in front of PostgreSQL, so that barksim can read its statements. Also runs in a simulation. */
import type net from 'node:net';
import type { SecureContext } from 'node:tls';

/** The message SSLRequest. No other first message of a client is shorter. */
const TLS_REQUEST = Buffer.from('0000000804d2162f', 'hex');

/** Calls `serve` once the client has sent its first bytes, with a socket that has the plain ones. */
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
    // Most servers have no use for this module, and each boot would load it.
    const { TLSSocket } = process.getBuiltinModule('node:tls');
    serve(new TLSSocket(client, { isServer: true, secureContext }));
  };
  client.on('error', () => {}).on('data', onData);
}
