// Uses two accounts. A counter that never expires would lock its account out permanently.
import { always } from 'barksim/inside';
import { retry } from '../lib/call.mjs';
import { redis } from '../lib/redis.mjs';
import { ask, newId, think } from '../lib/user.mjs';

const NO_EXPIRY = -1;

for (const id of [newId(), newId()]) {
  await think();
  await ask('GET', `http://api/accounts/${id}`);
  const seconds = await retry(() => redis('TTL', `requests:${id}`), Infinity);
  always(seconds !== NO_EXPIRY, 'each counter expires', `the counter of account ${id} stays`);
}
