import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { receiveMessageOnPort, setEnvironmentData, SHARE_ENV, Worker } from 'node:worker_threads';
import { attempt, show } from '../show.mjs';

const HEAD = `const threads = require('node:worker_threads'); const { parentPort, workerData } = threads;`;
const start = (code, options) => new Worker(HEAD + code, { eval: true, ...options });

async function run(code, options) {
  const events = [];
  const worker = start(code, options);
  // The event `online` and the messages use different ports, so Node.js emits them in either order.
  worker.on('online', () => events.unshift('online')).on('message', (value) => events.push(value));
  worker.on('error', (error) => events.push(error.name, error.code));
  show(await new Promise((resolve) => worker.on('exit', resolve)), worker.threadId);
  for (const event of events) show(event);
}

globalThis.ofMainThread = 1;
setEnvironmentData('key', 'value');
await run(
  `parentPort.postMessage([workerData, process.env, process.argv.slice(2), threads.getEnvironmentData('key')])`,
  {
    workerData: new Set([1n]),
    env: { A: 1 },
    argv: [2],
  },
);
await run(`parentPort.postMessage(typeof ofMainThread); process.exit(3); parentPort.postMessage('never')`);
await run(`process.env.SHARED = 1; process.chdir('/')`, { env: SHARE_ENV });
show(process.env.SHARED);

const { port1, port2 } = new MessageChannel();
const bytes = new Uint8Array([7]);
attempt(() => port1.postMessage(port1, [port1]));
port1.postMessage(bytes, [bytes.buffer]);
await run(`workerData.port.once('message', (bytes) => workerData.port.postMessage(bytes))`, {
  workerData: { port: port2 },
  transferList: [port2],
});
show(bytes.length);
const pair = new MessageChannel();
pair.port1.postMessage('at once');
show(receiveMessageOnPort(pair.port2), receiveMessageOnPort(pair.port2));

const channel = new BroadcastChannel('news');
start(`const channel = new BroadcastChannel('news'); channel.postMessage('hello'); channel.close()`);
show((await once(channel, 'message'))[0].data);
channel.close();

const piping = start('process.stdin.pipe(process.stdout)', { stdin: true, stdout: true });
piping.stdin.end('through a thread');
show(await text(piping.stdout));

const endless = start('setInterval(() => parentPort.postMessage(0), 1)');
await once(endless, 'message');
show(await endless.terminate());
attempt(() => new Worker('worker.js'));
start('setInterval(() => {}, 1000)').unref();
