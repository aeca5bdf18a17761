// Requests refunds for two orders.
import { ask, newId, think } from '../lib/user.mjs';

for (const order of [newId(), newId()]) {
  await think();
  await ask('POST', `http://shop/orders/${order}/refund`);
}
