import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { keepAsking } from '../../shared/keep-asking.mjs';

// Registers as a peer, and sends an offer to itself through the server.
await keepAsking(async (signal) => {
  const id = randomUUID();
  const socket = new WebSocket(`ws://app:${process.env.PORT}/peerjs?key=peerjs&id=${id}&token=any`);
  try {
    await once(socket, 'message', { signal });
    socket.send(JSON.stringify({ type: 'OFFER', dst: id, payload: 'fine' }));
    const [{ data }] = await once(socket, 'message', { signal });
    return data;
  } finally {
    socket.close();
  }
});
