// Forwards events to a partner, retrying until they are accepted.
import { call } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';

const RETRY_MILLIS = 2000;

const retries = new Map();

async function deliver(id) {
  try {
    await call('PUT', `http://partner/events/${id}`);
    clearInterval(retries.get(id));
    retries.delete(id);
  } catch (error) {
    console.error(error.message);
    if (retries.has(id)) return;
    const timer = setInterval(() => void deliver(id), RETRY_MILLIS);
    retries.set(id, timer);
  }
}

serve({
  'PUT /events/:id': ({ id }) => {
    void deliver(id);
    return [202];
  },
});
