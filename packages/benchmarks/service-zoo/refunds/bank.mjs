// A payment provider. It deduplicates requests by idempotency key.
import { always } from 'barksim/inside';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const refunds = load('refunds.json', []);

serve({
  'POST /refunds': ({ body: { order }, headers: { 'idempotency-key': key } }) => {
    if (key !== undefined && refunds.some((refund) => refund.key === key)) return [200];
    const isFirst = refunds.every((refund) => refund.order !== order);
    always(isFirst, 'an order is refunded once', `order ${order} is refunded twice`);
    refunds.push({ order, key });
    save('refunds.json', refunds);
    return [201];
  },
});
