// Stores an order along with an event that notifies the warehouse.
import { retry } from '../lib/call.mjs';
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  'PUT /orders/:id': async ({ id, body: { item } }) => {
    if (await retry(() => rows.get(`orders/${id}`))) return [200];
    await retry(() => rows.put(`orders/${id}`, item));
    await retry(() => rows.put(`events/${id}`, 'ordered'));
    return [201];
  },
});
