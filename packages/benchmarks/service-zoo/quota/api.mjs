// Allows each account 100 requests per minute, counted in Redis.
import { redis } from '../lib/redis.mjs';
import { serve } from '../lib/serve.mjs';

const LIMIT = 100;
const WINDOW_SECONDS = 60;

async function count(key) {
  const requests = await redis('INCR', key);
  if (requests === 1) await redis('EXPIRE', key, WINDOW_SECONDS);
  return requests;
}

serve({
  'GET /accounts/:id': async ({ id }) => ((await count(`requests:${id}`)) > LIMIT ? [429] : [200, { id }]),
});
