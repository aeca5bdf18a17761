// Unpacks an archive every second. This may fail, but after a success the file must be complete.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import AdmZip from 'adm-zip';
import { always } from 'barksim/inside';

const BYTES = 50_000;
const archive = new AdmZip();
archive.addFile('data', Buffer.alloc(BYTES));

for (let round = 1; round <= 5; round += 1) {
  await sleep(1000);
  console.log(`unpacks a file of ${BYTES} bytes`);
  try {
    archive.extractAllTo('unpacked', true);
  } catch (error) {
    console.log(`adm-zip reports ${error.code}`);
    continue;
  }
  console.log('adm-zip reports success');
  const { size } = fs.statSync('unpacked/data');
  always(size === BYTES, 'the file is complete', `the file has ${size} of ${BYTES} bytes`);
}
