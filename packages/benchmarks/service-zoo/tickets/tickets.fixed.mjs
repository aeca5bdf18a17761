// Issues a ticket when a webhook reports a payment. The sender may deliver an event more than once.
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

const events = new Set();

serve({
  'GET /tickets/:order': async ({ order }) => [200, await rows.get(`tickets/${order}`)],
  'POST /events': async ({ body: { id, order, seats } }) => {
    if (events.has(id)) return [204];
    await rows.put(`tickets/${order}`, { seats });
    events.add(id);
    return [204];
  },
});
