// A worker that exits while it holds a lock in shared memory never releases it, unless an `exit` listener does.
const { once } = require('node:events');
const { isMainThread, parentPort, Worker, workerData } = require('node:worker_threads');

function release(lock) {
  lock[0] = 0;
  Atomics.notify(lock, 0);
}

const EXITS = {
  inTry(lock) {
    try {
      process.exit();
    } finally {
      release(lock);
    }
  },
  inReaction(lock) {
    Promise.resolve()
      .then(() => process.exit())
      .finally(() => release(lock));
  },
  inAsyncFunction(lock) {
    (async () => process.exit())();
    release(lock);
  },
  withListener(lock) {
    process.on('exit', () => (lock[0] += 1));
    EXITS.inTry(lock);
  },
};

async function exitHolding(name, memory) {
  const lock = new Int32Array(memory.buffer ?? memory);
  const worker = new Worker(__filename, { workerData: { name, memory } });
  let isNotified = false;
  Atomics.waitAsync(lock, 0, 0).value.then(() => (isNotified = true));
  worker.postMessage(new Map([['lock', lock]]));
  await once(worker, 'exit');
  console.log(name, lock[0], isNotified);
}

async function main() {
  for (const name of Object.keys(EXITS)) await exitHolding(name, new SharedArrayBuffer(4));
  await exitHolding('inTry', new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }));
}

if (isMainThread) {
  main();
} else {
  parentPort.once('message', (message) => {
    const lock = message.get('lock');
    Atomics.store(lock, 0, 1);
    EXITS[workerData.name](lock);
  });
}
