// Serves stock levels. A circuit breaker stops calls to the warehouse while it is failing.
import { call } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';

const MOST_FAILURES = 3;
const OPEN_MILLIS = 5000;

let state = 'closed';
let failures = 0;

function open() {
  state = 'open';
  failures = 0;
  setTimeout(() => (state = 'half-open'), OPEN_MILLIS);
}

async function withBreaker(action) {
  if (state === 'open' || state === 'probing') throw new Error('the circuit is open');
  const isProbe = state === 'half-open';
  if (isProbe) state = 'probing';
  try {
    const result = await action();
    failures = 0;
    if (isProbe) state = 'closed';
    return result;
  } catch (error) {
    failures += 1;
    if (failures >= MOST_FAILURES) open();
    throw error;
  }
}

serve({
  'GET /stock/:id': async ({ id }) => {
    const { body } = await withBreaker(() => call('GET', `http://warehouse/stock/${id}`));
    return [200, body];
  },
});
