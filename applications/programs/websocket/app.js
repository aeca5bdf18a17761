import { serve } from '../../shared/serve.mjs';

serve(() => {
  const { promise, resolve, reject } = Promise.withResolvers();
  const socket = new WebSocket('ws://feed:47312');
  socket.addEventListener('error', reject);
  socket.addEventListener('message', ({ data }) => {
    resolve(data);
    socket.close();
  });
  return promise;
});
