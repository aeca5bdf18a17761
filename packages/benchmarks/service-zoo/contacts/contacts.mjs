// Stores addresses. At most five queries use the database at a time.
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

let freeSlots = 5;

async function withSlot(query) {
  if (freeSlots === 0) throw new Error('the pool is exhausted');
  freeSlots -= 1;
  const result = await query();
  freeSlots += 1;
  return result;
}

serve({
  'PUT /contacts/:id': async ({ id, body }) => [204, await withSlot(() => rows.put(`contacts/${id}`, body))],
  'GET /contacts/:id': async ({ id }) => [200, await withSlot(() => rows.get(`contacts/${id}`))],
});
