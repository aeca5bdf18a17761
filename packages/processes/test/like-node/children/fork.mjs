import { fork } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { attempt, show } from '../show.mjs';

const roles = {
  echo: () => process.on('message', (message) => process.send(message)),
  fail() {
    throw new Error('failed');
  },
  graceful() {
    process.on('message', () => {}).on('SIGTERM', (signal) => process.send(signal, () => process.exit(3)));
    process.send(process.env.NAME + (process.ppid === Number(process.env.PARENT)));
  },
  socket: () => process.once('message', (message, socket) => socket.end(message)),
};

const start = (role, options) => fork(import.meta.filename, [role], options);

if (process.send) {
  roles[process.argv[2]]();
} else {
  for (const serialization of ['json', 'advanced']) {
    const child = start('echo', { serialization });
    child.send({ date: new Date(0), map: new Map([[1, 2]]), bytes: Buffer.from('a') });
    show(...Object.values((await once(child, 'message'))[0]));
    attempt(() => child.send(undefined));
    child.disconnect();
    show(await once(child, 'exit'), child.connected);
    await new Promise((resolve) => child.send(1, ({ code }) => resolve(show(code))));
  }

  const failing = start('fail', { silent: true });
  const [errors, end] = await Promise.all([text(failing.stderr), once(failing, 'close')]);
  show(errors.includes('Error: failed'), end);

  for (const signal of ['SIGTERM', 'SIGKILL']) {
    const child = start('graceful', { env: { NAME: 'child', PARENT: process.pid } }).on('message', show);
    await once(child, 'message');
    show(child.kill(signal), await once(child, 'close'), child.kill());
  }

  const receiver = start('socket');
  const server = net.createServer((socket) => receiver.send('from the child', socket)).listen(0);
  show(await text(net.connect(server.address().port)));
  server.close();
}
