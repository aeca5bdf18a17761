// Generates image thumbnails.
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { router } from '../lib/serve.mjs';

const server = http.createServer(
  router({
    'POST /thumbnails/:id': async ({ id }) => {
      await sleep(100 + Math.random() * 200);
      return [201, { url: `/thumbnails/${id}.png` }];
    },
  }),
);
server.listen(80);

process.once('SIGTERM', () => {
  console.log('stopping');
  server.close(() => process.exit(0));
});
