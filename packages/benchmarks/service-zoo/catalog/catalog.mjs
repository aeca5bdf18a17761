// Serves products with cached prices from a supplier.
import { serve } from '../lib/serve.mjs';

const prices = new Map();

async function fetchPrice(id) {
  const response = await fetch(`http://supplier/prices/${id}`, { signal: AbortSignal.timeout(1000) });
  const text = await response.text();
  return Number(text);
}

serve({
  'GET /products/:id': async ({ id }) => {
    if (!prices.has(id)) prices.set(id, await fetchPrice(id));
    return [200, { id, price: prices.get(id) }];
  },
});
