// A service that takes something for each request. `/work?fail` gets status 500. MODE says what it takes, and how.
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const { MODE, MIN = '0', IDLE_MILLIS, HOLD_MILLIS, LEAK } = process.env;

const idle = [];
let size = 0;
let log, listener, hasFailed;
let uploads = 0;

function take() {
  const entry = idle.pop();
  clearTimeout(entry?.timer);
  if (entry === undefined) size += 1;
  return entry ?? { socket: net.connect(90, 'backend') };
}

function release(entry) {
  idle.push(entry);
  if (IDLE_MILLIS === undefined) return;
  entry.timer = setTimeout(() => {
    if (size <= Number(MIN)) return;
    size -= 1;
    idle.splice(idle.indexOf(entry), 1);
    entry.socket.end();
  }, Number(IDLE_MILLIS));
}

function listen() {
  listener?.destroy();
  listener = net.connect(90, 'backend').resume();
  listener.write('subscribe\n');
}

const MODES = {
  async pool(_request, fails) {
    const entry = take();
    entry.socket.write('query\n');
    await once(entry.socket, 'data');
    await sleep(fails ? 10 : 100);
    if (fails && HOLD_MILLIS) setTimeout(() => release(entry), Number(HOLD_MILLIS));
    else if (!(fails && LEAK)) release(entry);
  },
  async log(_request, fails) {
    if (LEAK) log = undefined;
    if (fails) (log ??= fs.createWriteStream('errors')).write('failed\n');
    await fs.promises.writeFile('order', 'paid');
  },
  /** One shared connection, which is replaced during the request after a failure, and once more after that. */
  async listener(_request, fails) {
    if (hasFailed) for (const millis of [10, 300]) setTimeout(listen, millis);
    hasFailed = fails;
    await sleep(100);
  },
  async interval(_request, fails) {
    const timer = setInterval(() => {}, 5000);
    await sleep(10);
    if (!(fails && LEAK)) clearInterval(timer);
  },
  async upload(request) {
    uploads += 1;
    const file = fs.createWriteStream(`upload-${uploads}`);
    await (LEAK ? once(request.pipe(file), 'close') : pipeline(request, file).catch(() => {}));
  },
};

http
  // oxlint-disable-next-line typescript/no-misused-promises -- a rejection is meant to end the process
  .createServer(async (request, response) => {
    const fails = request.url.endsWith('?fail');
    await MODES[MODE](request, fails);
    response.writeHead(fails ? 500 : 200).end();
  })
  .listen(80);
