import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { retry } from '../lib/call.mjs';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const paid = [];

/** Delivers the webhook and retries on errors, as a payment provider would. */
async function pay(order, seats) {
  await retry(() => request('POST', 'http://tickets/events', { id: `paid-${order}`, order, seats }));
  paid.push(order);
}

async function show(order) {
  const { body } = await request('GET', `http://tickets/tickets/${order}`);
  assert.notEqual(body, null, `the paid order ${order} has no ticket`);
}

export const [bug, control] = withControl('tickets', 'tickets/tickets.mjs', (tickets) => ({
  nodes: { database: nodeProcess('lib/database.mjs', SAVES_FILES), tickets: nodeProcess(tickets) },
  workload: { pay: ({ id, random }) => pay(id, random.int(1, 4)), show: ({ random }) => show(random.pick(paid)) },
  async finalCheck() {
    for (const order of paid) await show(order);
  },
}));
