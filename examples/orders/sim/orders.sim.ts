import assert from 'node:assert/strict';
import { defineScenario, nodeProcess, stub } from 'barksim';
import { postgresServer } from 'barksim/servers';

const env = { DATABASE_URL: 'postgres://postgres@db/postgres' };
const accepted: string[] = [];

export default defineScenario({
  name: 'orders',
  nodes: {
    db: postgresServer({
      sql: 'migrations',
      always: {
        'each item is in stock or sold': `select name, delivered, stock, count(*) as sold
          from products join orders on product = name group by name having stock + count(*) <> delivered`,
        'a cart is ordered once': 'select cart, count(*) from orders group by cart having count(*) > 1',
      },
      eventually: { 'the outbox is empty': 'select * from outbox' },
    }),
    shop: nodeProcess('./src/shop.ts', { env }),
    worker: [2, nodeProcess('./src/worker.ts', { env })],
    mail: stub('./sim/mail.ts'),
  },
  test: { steps: 10 },
  workload: {
    async order({ id, random }) {
      const response = await fetch(`http://shop/carts/${id}/${random.pick(['tea', 'coffee'])}`, { method: 'POST' });
      if (response.ok) accepted.push(id);
    },
  },
  async finalCheck() {
    for (const id of accepted) {
      const response = await fetch(`http://mail/confirmations/${id}`);
      assert.ok(response.ok, `the order ${id} is not confirmed`);
    }
  },
});
