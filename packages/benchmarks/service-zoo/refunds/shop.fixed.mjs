// Refunds an order through the payment provider.
import { call, retry } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  'POST /orders/:order/refund': async ({ order }) => {
    await retry(() => call('POST', 'http://bank/refunds', { body: { order }, headers: { 'idempotency-key': order } }));
    return [204];
  },
});
