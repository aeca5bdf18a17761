// Stores an order along with an event that notifies the warehouse.
import { retry } from '../lib/call.mjs';
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  'PUT /orders/:id': async ({ id, body: { item } }) => {
    if (await retry(() => rows.get(`orders/${id}`))) return [200];
    const order = { table: 'orders', id, value: item };
    const event = { table: 'events', id, value: 'ordered' };
    await retry(() => rows.transact([order, event]));
    return [201];
  },
});
