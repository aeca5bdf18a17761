import { eventually, nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('orders', 'orders/shop.mjs', (shop) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs', SAVES_FILES),
    shop: nodeProcess(shop),
    customer: [2, stub('orders/customer.mjs')],
  },
  checks: [
    eventually('each order has an event', ({ database }) => {
      const { orders = {}, events = {} } = database.state.exposed.tables;
      const id = Object.keys(orders).find((each) => !(each in events));
      return id === undefined || `order ${id} has no event`;
    }),
  ],
}));
