// Saves its settings every second. A save may fail, but the file must stay complete.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { writeFile } from 'atomically';

const BYTES = 15_000;
const settings = (version) => String(version).repeat(BYTES);

fs.writeFileSync('settings', settings(0));
for (let version = 1; version <= 5; version += 1) {
  await sleep(1000);
  console.log(`saves ${BYTES} bytes over its good file`);
  await writeFile('settings', settings(version)).then(
    () => console.log('atomically reports success'),
    (error) => console.log(`atomically reports ${error.code}`),
  );
  const { size } = fs.statSync('settings');
  always(size === BYTES, 'the file is complete', `the file has ${size} of ${BYTES} bytes`);
}
