// Inserts orders, reloads the database to simulate a restart, and checks that every acknowledged order is there.
import { setTimeout as sleep } from 'node:timers/promises';
import Datastore from '@seald-io/nedb';
import { always } from 'barksim/inside';

async function load() {
  const database = new Datastore({ filename: 'orders.db' });
  await database.loadDatabaseAsync();
  return database;
}

const database = await load();
// Pad the database, because NeDB refuses to load a file if more than 10% of its lines are corrupt.
await database.insertAsync(Array.from({ length: 50 }, () => ({})));

const confirmed = [];
for (let order = 1; order <= 6; order += 1) {
  await sleep(1000);
  try {
    await database.insertAsync({ order, text: 'x'.repeat(6000) });
    confirmed.push(order);
    console.log(`NeDB acknowledges order ${order}`);
  } catch (error) {
    console.log(`NeDB rejects order ${order} with ${error.code}`);
  }
}

const reloaded = await load();
console.log('reloads the database from disk');
for (const order of confirmed)
  always((await reloaded.countAsync({ order })) === 1, 'confirmed orders are kept', `order ${order} is gone`);
