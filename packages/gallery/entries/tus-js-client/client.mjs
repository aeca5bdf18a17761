// Uploads a file. At a random time, it pauses and resumes the upload.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { Upload } from 'tus-js-client';

let successes = 0;
const upload = new Upload(Buffer.alloc(500, 'x'), {
  endpoint: 'http://server/files',
  onSuccess() {
    successes += 1;
    console.log(successes === 1 ? 'onSuccess is called' : 'onSuccess is called again');
    always(successes === 1, 'an upload succeeds once', 'onSuccess is called twice for upload 1');
  },
});

upload.start();
await sleep(50 + Math.random() * 1000);
if (successes === 0) {
  console.log('pauses upload 1 with abort() and resumes it with start()');
  await upload.abort();
  upload.start();
}
