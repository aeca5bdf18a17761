// Writes four invoices. Invoice numbers must be consecutive, so the billers take turns using a Redis lock.
import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../lib/call.mjs';
import { redis } from '../lib/redis.mjs';
import * as rows from '../lib/rows.mjs';
import { newId, think } from '../lib/user.mjs';

const LOCK_MILLIS = 5000;
const UNLOCK = 'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end return 0';

async function withLock(action) {
  const token = newId();
  while ((await redis('SET', 'lock', token, 'NX', 'PX', LOCK_MILLIS)) === null) await sleep(1000);
  try {
    await action();
  } finally {
    await redis('EVAL', UNLOCK, 1, 'lock', token);
  }
}

async function writeInvoice(order) {
  if ((await rows.get(`invoices/${order}`)) !== null) return;
  const last = await rows.get('counters/invoice');
  const number = (last ?? 0) + 1;
  // Simulates rendering the document.
  await sleep(200);
  const isWritten = await rows.transact([
    { table: 'counters', id: 'invoice', value: number },
    { table: 'invoices', id: order, value: number, expected: null },
  ]);
  if (!isWritten) throw new Error(`the invoice of order ${order} has a conflict`);
}

for (const order of Array.from({ length: 4 }, newId)) {
  await think(5000);
  await retry(() => withLock(() => writeInvoice(order)), Infinity);
}
