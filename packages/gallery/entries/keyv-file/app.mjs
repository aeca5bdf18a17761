// Stores two values, about 100 ms apart. Once both are confirmed, the file must have them.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { KeyvFile } from 'keyv-file';

const store = new KeyvFile({ filename: 'store.json' });

async function save(key) {
  console.log(`stores the ${key}`);
  await store.set(key, 'value');
  console.log(`keyv-file confirms the ${key}`);
}

await sleep(1000);
await Promise.all([save('name'), sleep(90 + Math.random() * 20).then(() => save('address'))]);
await sleep(5000);
console.log('opens the file again');
const reopened = new KeyvFile({ filename: 'store.json' });
for (const key of ['name', 'address'])
  always(await reopened.has(key), 'confirmed values are in the file', `the ${key} is missing`);
