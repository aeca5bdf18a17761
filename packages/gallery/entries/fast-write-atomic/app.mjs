// Saves a report while a cleanup job is freeing disk space.
import fs from 'node:fs';
import { always } from 'barksim/inside';
import writeAtomic from 'fast-write-atomic';

const BYTES = 10_000;

await fs.promises.writeFile('old.log', 'x'.repeat(20_000));
console.log(`saves a ${BYTES}-byte string`);
void fs.promises.truncate('old.log').then(() => console.log('a cleanup job frees space by emptying an old log'));
writeAtomic('report', 'r'.repeat(BYTES), (error) => {
  console.log(`fast-write-atomic reports ${error?.code ?? 'success'}`);
  if (error) return;
  const { size } = fs.statSync('report');
  always(size === BYTES, 'the file has the saved text', `the file has ${size} bytes instead of ${BYTES}`);
});
