// An `exit` listener continues after `Atomics.wait`, however its thread ends.
const { once } = require('node:events');
const { Worker, isMainThread, parentPort, workerData } = require('node:worker_threads');

const ENDINGS = {
  idle() {},
  exit: () => process.exit(2),
  error() {
    throw new Error('uncaught');
  },
};

async function answer(cells) {
  setInterval(() => {}, 1_000);
  const { value } = Atomics.waitAsync(cells, 0, 0);
  parentPort.postMessage('waiting');
  await value;
  Atomics.store(cells, 1, 1);
  Atomics.notify(cells, 1);
}

function work({ cells, ending }) {
  if (ending === undefined) return void answer(cells);
  process.on('exit', () => {
    Atomics.wait(cells, 0, 0, 20);
    Atomics.store(cells, 1, 1);
  });
  setImmediate(ENDINGS[ending]);
}

async function main() {
  for (const ending of Object.keys(ENDINGS)) {
    const cells = new Int32Array(new SharedArrayBuffer(8));
    const worker = new Worker(__filename, { workerData: { cells, ending } }).on('error', () => {});
    const code = await new Promise((resolve) => worker.on('exit', resolve));
    console.log(ending, code, cells[1]);
  }

  const cells = new Int32Array(new SharedArrayBuffer(8));
  await once(new Worker(__filename, { workerData: { cells } }), 'message');
  process.on('exit', () => {
    console.log(Atomics.wait(cells, 0, 0, 20));
    Atomics.notify(cells, 0);
    Atomics.wait(cells, 1, 0, 10_000);
    console.log('answered', cells[1]);
  });
  process.on('exit', () => console.log('second listener'));
  process.exit();
}

if (isMainThread) main();
else work(workerData);
