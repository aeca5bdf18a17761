import { once } from 'node:events';
import http from 'node:http';
import { show } from '../show.mjs';
import { base, servers } from './support/servers.mjs';

show(typeof WebSocket, typeof EventSource, http.WebSocket === globalThis.WebSocket);
if (typeof WebSocket === 'function') {
  const { WebSocketServer } = await import('ws');
  new WebSocketServer({ server: servers[0] }).on('connection', (peer) =>
    peer.on('message', (data) => peer.send('got ' + data)),
  );
  const socket = new WebSocket(base.replace('http', 'ws'));
  await once(socket, 'open');
  socket.send('hello');
  const [message] = await once(socket, 'message');
  socket.close(4000, 'done');
  const [{ code, reason, wasClean }] = await once(socket, 'close');
  show(message instanceof MessageEvent, message.data, code, reason, wasClean);
}
process.exit(0);
