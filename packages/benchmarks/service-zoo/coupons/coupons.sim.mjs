import { eventually, nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('coupons', 'coupons/shop.mjs', (shop) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs', SAVES_FILES),
    shop: nodeProcess(shop),
    customer: [2, stub('coupons/customer.mjs')],
  },
  checks: [
    eventually('a coupon buys one gift', ({ database }) => {
      const codes = Object.values(database.state.exposed.tables.gifts ?? {});
      const code = codes.find((each, position) => codes.indexOf(each) !== position);
      return code === undefined || `coupon ${code} was redeemed for two gifts`;
    }),
  ],
}));
