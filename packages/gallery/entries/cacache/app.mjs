// Reads a cache entry. If that fails, it fetches the data again and stores it, as a typical application would.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import cacache from 'cacache';

const tryToRead = () =>
  cacache.get('cache', 'download').then(
    () => undefined,
    (error) => error.code,
  );

await sleep(100);
const problem = await tryToRead();
if (problem !== undefined) {
  console.log(`get() fails with ${problem}, so it downloads the data`);
  await cacache.put('cache', 'download', 'x'.repeat(10_000));
  console.log('put() reports success');
  const code = await tryToRead();
  console.log(code === undefined ? 'get() returns the data' : `get() fails with ${code}`);
  always(code === undefined, 'get() works after put()', `get() still fails with ${code}`);
}
// Keep running, as a real service would.
await sleep(60_000);
