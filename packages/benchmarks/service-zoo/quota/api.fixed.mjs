// Allows each account 100 requests per minute, counted in Redis.
import { redis } from '../lib/redis.mjs';
import { serve } from '../lib/serve.mjs';

const LIMIT = 100;
const WINDOW_SECONDS = 60;

async function count(key) {
  const script = `
    local requests = redis.call('INCR', KEYS[1])
    if requests == 1 then redis.call('EXPIRE', KEYS[1], ARGV[1]) end
    return requests`;
  return redis('EVAL', script, 1, key, WINDOW_SECONDS);
}

serve({
  'GET /accounts/:id': async ({ id }) => ((await count(`requests:${id}`)) > LIMIT ? [429] : [200, { id }]),
});
