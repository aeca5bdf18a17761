import cluster from 'node:cluster';
import { once } from 'node:events';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { show } from '../show.mjs';

if (cluster.isWorker) {
  net.createServer((socket) => socket.end(`${cluster.worker.id} ${process.env.ROLE}`)).listen(0, '127.0.0.1');
} else {
  const start = async (role) => (await once(cluster.fork({ ROLE: role }), 'listening'))[0].port;
  const port = await start('first');
  const askTwice = async () => [await text(net.connect(port)), await text(net.connect(port))].sort();
  show(port === (await start('second')), await askTwice());

  const first = cluster.workers[1];
  first.kill();
  show(await once(first, 'exit'), first.exitedAfterDisconnect, first.isDead());
  await start('third');
  show(await askTwice(), Object.keys(cluster.workers));

  const workers = Object.values(cluster.workers);
  const exits = workers.map((worker) => once(worker, 'exit'));
  await new Promise((resolve) => cluster.disconnect(resolve));
  show(workers.some((worker) => worker.isDead()));
  show(await Promise.all(exits), await text(net.connect(port)).catch(({ code }) => code));
}
