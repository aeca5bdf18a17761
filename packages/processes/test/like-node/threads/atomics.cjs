const { once } = require('node:events');
const { isMainThread, parentPort, Worker, workerData } = require('node:worker_threads');

const cells = isMainThread ? new Int32Array(new SharedArrayBuffer(16)) : workerData;

function raise(index) {
  Atomics.store(cells, index, 1);
  Atomics.notify(cells, index);
}

function waitFor(index) {
  while (Atomics.load(cells, index) === 0) Atomics.wait(cells, index, 0);
  return `cell ${index}`;
}

/** A method cannot pause, so the other thread runs inside of its call. */
const client = {
  call(worker) {
    worker.postMessage('call');
    while (Atomics.load(cells, 3) === 0) Atomics.wait(cells, 3, 0, 60_000);
    return 'has an answer';
  },
};

async function main() {
  const before = Date.now();
  console.log(Atomics.wait(cells, 0, 1), Atomics.wait(cells, 0, 0, 20), Date.now() - before >= 19);
  const worker = new Worker(__filename, { workerData: cells });
  for (const index of [0, 1]) {
    worker.postMessage(index);
    setTimeout(raise, 50, index);
    console.log(await once(worker, 'message'));
  }
  const { value } = Atomics.waitAsync(cells, 2, 0);
  worker.postMessage('notify');
  console.log(await value, await Atomics.waitAsync(cells, 2, 1, 5).value);
  process.on('exit', () => console.log(client.call(worker)));
  process.exit();
}

if (isMainThread) {
  main();
} else {
  parentPort.postMessage(waitFor(0));
  parentPort.on('message', (message) => {
    if (message === 1) parentPort.postMessage(waitFor(1));
    if (message === 'notify') raise(2);
    if (message === 'call') raise(3);
  });
}
