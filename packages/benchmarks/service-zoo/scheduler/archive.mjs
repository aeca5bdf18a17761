// A service that needs a regular cleanup.
import { serve } from '../lib/serve.mjs';
import { watchdog } from '../lib/watchdog.mjs';

const noteCleanup = watchdog(90_000);

serve({
  'POST /cleanups': () => {
    noteCleanup();
    return [204];
  },
});
