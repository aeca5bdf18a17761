// Publishes new flags and checks the app three seconds later.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { retry } from '../lib/call.mjs';
import * as rows from '../lib/rows.mjs';
import { ask } from '../lib/user.mjs';

let published = null;
for (;;) {
  const { version } = (await ask('GET', 'http://app/flags')).body;
  always(version >= published, 'new flags apply within three seconds', `version ${version} instead of ${published}`);
  published = await retry(() => rows.putIf('flags/version', version, version + 1), Infinity);
  await sleep(3000);
}
