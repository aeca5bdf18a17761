/** Kills real processes at random while clients write. `BARKSIM_KILLS=50` makes it a campaign. */
import { randomBytes, randomInt } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { ignoring } from '../src/gateway/http-error.ts';
import { mapInParallel } from '../src/in-parallel.ts';
import { isComplete, type ClusterStatus } from '../src/index.ts';
import { CHUNK_BYTES, startCluster, until } from './test-cluster.ts';

const KILLS = Number(process.env['BARKSIM_KILLS'] ?? 2);

test('after kill -9 of some nodes and then of all, files are what the clients were told', async () => {
  const { client, folder, output, stop } = await startCluster(3, 3);
  onTestFinished(stop);
  const uploads: { name: string; content: string; isAcknowledged: boolean }[] = [];
  let status: ClusterStatus | undefined;
  const untilComplete = (): Promise<void> =>
    until(async () => (status = await client.status().catch(ignoring(503))) && isComplete(status));

  for (let kill = 1; kill <= KILLS; kill += 1) {
    await untilComplete();
    const isVictim = (name: string): boolean => kill === KILLS || name === status!.leader!.name || randomInt(3) === 0;
    const victims = status!.nodes.map(({ name }) => name).filter(isVictim);
    const pids = victims.map((name) => Number(fs.readFileSync(path.join(folder, name, 'pid'), 'utf8')));
    let acksUntilKill = randomInt(3, 12);
    const write = async (): Promise<void> => {
      while (acksUntilKill > 0) {
        const content = randomBytes(randomInt(2 * CHUNK_BYTES)).toString('hex');
        const upload = { name: `/${uploads.length}`, content, isAcknowledged: false };
        uploads.push(upload);
        await client.put(upload.name, content).then(() => (upload.isAcknowledged = true), ignoring(503));
        if (upload.isAcknowledged && (acksUntilKill -= 1) === 0) for (const pid of pids) process.kill(pid, 'SIGKILL');
      }
    };
    await Promise.all([write(), write(), write(), write()]);
  }

  await untilComplete();
  const found = await mapInParallel(uploads, 32, ({ name }) => client.get(name).then(text, ignoring(404)));
  for (const [position, { content, isAcknowledged }] of uploads.entries())
    expect(isAcknowledged ? [content] : [content, undefined]).toContain(found[position]);
  expect(output()).not.toContain('has failed');
});
