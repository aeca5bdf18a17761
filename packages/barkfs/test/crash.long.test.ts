/**
 * Kills real processes while clients are writing. Set `BARKSIM_KILLS=50` for a longer run. `BARKSIM_SEED` determines
 * the victims, the number of uploads before each kill and their contents, but real process timing isn't reproducible.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { sized } from '../../../testing/test-kit.ts';
import { ignoring } from '../src/http-error.ts';
import { mapInParallel } from '../src/in-parallel.ts';
import { isComplete, type ClusterStatus } from '../src/index.ts';
import { CHUNK_BYTES, startCluster, until } from './test-cluster.ts';

/** The last round kills all nodes. */
const KILLS = Number(process.env['BARKSIM_KILLS'] ?? sized(1, 4));
const SEED = Number(process.env['BARKSIM_SEED'] ?? 1);

const ROUND = fc.record({
  /** One number per node. A node is killed if its number is 0. */
  lots: fc.array(fc.nat(2), { minLength: 6, maxLength: 6 }),
  acks: fc.integer({ min: 3, max: 11 }),
  uploadBytes: fc.array(fc.nat(2 * CHUNK_BYTES), { minLength: 16, maxLength: 16 }),
});

test(`files match what clients were told after kill -9 of some nodes, then all of them (seed ${SEED})`, async () => {
  const { client, folder, output, stop } = await startCluster(3, 3);
  onTestFinished(stop);
  const uploads: { name: string; content: string; isAcknowledged: boolean }[] = [];
  let status: ClusterStatus | undefined;
  const untilComplete = (): Promise<void> =>
    until(async () => (status = await client.status().catch(ignoring(503))) && isComplete(status));

  const rounds = await fc.sample(fc.noBias(ROUND), { seed: SEED, numRuns: KILLS });
  for (const [round, { lots, acks, uploadBytes }] of rounds.entries()) {
    await untilComplete();
    const isVictim = (name: string, node: number): boolean =>
      round === KILLS - 1 || name === status!.leader!.name || lots[node] === 0;
    const victims = status!.nodes.map(({ name }) => name).filter(isVictim);
    const pids = victims.map((name) => Number(fs.readFileSync(path.join(folder, name, 'pid'), 'utf8')));
    let acksUntilKill = acks;
    const write = async (): Promise<void> => {
      while (acksUntilKill > 0) {
        const content = createHash('shake128', { outputLength: uploadBytes[uploads.length % uploadBytes.length]! })
          .update(`${SEED} ${uploads.length}`)
          .digest('hex');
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
  expect(output()).not.toContain(' failed: ');
  for (const { name } of status!.nodes)
    expect(fs.readFileSync(path.join(folder, name, 'log.jsonl'), 'utf8')).not.toContain('message-refused');
});
