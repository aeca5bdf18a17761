// Tries to redeem the same two coupons as every other customer.
import { hostname } from 'node:os';
import { ask, think } from '../lib/user.mjs';

for (const code of [1001, 1002]) {
  await think();
  await ask('POST', `http://shop/coupons/${code}/redeem`, { body: { customer: hostname() } });
}
