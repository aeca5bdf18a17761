// Quotes exchange rates.
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '../lib/serve.mjs';

serve({
  'GET /rates/:currency': async () => {
    await sleep(20 + Math.random() * 100);
    return [200, 1 + Math.random() / 10];
  },
});
