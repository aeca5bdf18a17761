import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('orders', 'orders/shop.mjs', (shop) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs'),
    shop: nodeProcess(shop),
    customer: [2, nodeProcess('orders/customer.mjs')],
  },
  atTheEnd: {
    'each order has an event': ({ database }) => {
      const { orders = {}, events = {} } = database.state.exposed.tables;
      const id = Object.keys(orders).find((each) => !(each in events));
      return id && `order ${id} has no event`;
    },
  },
}));
