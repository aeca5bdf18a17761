// A tus server that uses the default locker and counts attempts to acquire a lock.
import { FileStore } from '@tus/file-store';
import { MemoryLocker, Server } from '@tus/server';
import { always } from 'barksim/inside';

// barksim would detect the busy loop without this limit, but only after 100,000 iterations.
const MAX_ATTEMPTS = 1000;

let attempts = 0;
setInterval(() => (attempts = 0), 1000);

class CountedLocks extends Map {
  get(id) {
    attempts += 1;
    if (attempts === MAX_ATTEMPTS) console.log(`has tried ${attempts} times to lock the upload`);
    always(attempts < MAX_ATTEMPTS, 'a waiting server is idle', `${attempts} attempts within a second`);
    return super.get(id);
  }
}

new Server({
  path: '/files',
  datastore: new FileStore({ directory: 'uploads' }),
  locker: Object.assign(new MemoryLocker(), { locks: new CountedLocks() }),
  namingFunction: () => 'video',
}).listen(80);
