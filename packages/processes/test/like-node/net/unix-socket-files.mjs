import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { show } from '../show.mjs';

const outcomeOf = (emitter, event) =>
  once(emitter, event).then(
    () => event,
    ({ code }) => code,
  );

async function connect(path) {
  const socket = net.connect(path);
  show(path, await outcomeOf(socket, 'connect'));
  socket.destroy();
}

process.chdir(fs.mkdtempSync('sockets-'));
fs.writeFileSync('file', '');
fs.symlinkSync('socket', 'link');
const server = net.createServer((socket) => socket.destroy());
await once(server.listen('socket'), 'listening');
show(
  fs.statSync('socket').isSocket(),
  fs.readdirSync('.', { withFileTypes: true }).map((entry) => entry.isSocket()),
);
for (const path of ['socket', 'file', 'none/socket'])
  show(await outcomeOf(net.createServer().listen(path), 'listening'));
for (const path of ['./socket', 'link', 'none']) await connect(path);
fs.linkSync('socket', 'stale');
await once(server.close(), 'close');
show(fs.readdirSync('.'));
for (const path of ['socket', 'stale']) await connect(path);

process.umask(0o077);
for (const options of [{}, { readableAll: true }, { writableAll: true }, { readableAll: true, writableAll: true }]) {
  await once(server.listen({ path: 'shared', ...options }), 'listening');
  show(options, fs.statSync('shared').mode.toString(8));
  await once(server.close(), 'close');
}
