/** Replaces `node:tls` in the servers, so that they can talk to each other without certificates. */
import net from 'node:net';

export default {
  TLSSocket: class {},
  createSecureContext: () => ({}),
  createServer: (_options: object, accept: (socket: net.Socket) => void) => net.createServer(accept),
  connect: ({ host, port }: net.TcpNetConnectOpts, onConnected: () => void) => net.connect(port, host!, onConnected),
};
