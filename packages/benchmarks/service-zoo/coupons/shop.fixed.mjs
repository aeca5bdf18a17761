// Gives a gift to the first customer who redeems a coupon.
import { retry } from '../lib/call.mjs';
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

/** Returns the customer who redeemed the coupon. */
async function claim(code, customer) {
  const owner = await rows.get(`coupons/${code}`);
  if (owner !== null) return owner;
  return rows.putIf(`coupons/${code}`, null, customer);
}

serve({
  'POST /coupons/:code/redeem': async ({ code, body: { customer } }) => {
    if ((await retry(() => claim(code, customer))) !== customer) return [410];
    await retry(() => rows.put(`gifts/${code}-${customer}`, code));
    return [204];
  },
});
