// Inserts orders. Then it loads the database again, as after a restart, and looks for those that were confirmed.
import { setTimeout as sleep } from 'node:timers/promises';
import Datastore from '@seald-io/nedb';
import { always } from 'barksim/inside';

async function load() {
  const database = new Datastore({ filename: 'orders.db' });
  await database.loadDatabaseAsync();
  return database;
}

const database = await load();
// NeDB refuses to load a file in which more than a tenth of the lines are damaged.
await database.insertAsync(Array.from({ length: 50 }, () => ({})));

const confirmed = [];
for (let order = 1; order <= 6; order += 1) {
  await sleep(1000);
  try {
    await database.insertAsync({ order, text: 'x'.repeat(6000) });
    confirmed.push(order);
    console.log(`NeDB confirms order ${order}`);
  } catch (error) {
    console.log(`NeDB refuses order ${order} with ${error.code}`);
  }
}

const reloaded = await load();
console.log('has loaded the database from the disk again');
for (const order of confirmed)
  always((await reloaded.countAsync({ order })) === 1, 'confirmed orders are kept', `order ${order} is gone`);
