// Upgrades connections from logged-in users and echoes whatever they send.
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

async function statusOf(session) {
  try {
    return (await rows.get(`sessions/${session}`)) === null ? 403 : 101;
  } catch {
    return 503;
  }
}

serve({}).on('upgrade', async (request, socket) => {
  socket.on('error', (error) => console.error(error.message));
  const status = await statusOf(request.headers.session);
  socket.setTimeout(30_000, () => socket.destroy());
  if (status !== 101) {
    socket.end(`HTTP/1.1 ${status} Refused\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
    return;
  }
  socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n');
  socket.pipe(socket);
});
