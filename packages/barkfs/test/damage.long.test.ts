/** One cluster with three kinds of damage: m1 has lost its disk, cs1 has a corrupt journal, and a file has bit rot. */
import fs from 'node:fs';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runBarkfs, startCluster, until, type TestCluster } from './test-cluster.ts';

let cluster: TestCluster;
const logOf = (name: string): string => fs.readFileSync(path.join(cluster.folder, name, 'log.jsonl'), 'utf8');

function damage(folder: string): void {
  fs.rmSync(path.join(folder, 'm1', 'disk'), { recursive: true });
  // Claim that 100 bytes were synced, so that the empty journal looks corrupt.
  const mark = Buffer.alloc(12);
  mark.writeDoubleLE(100);
  mark.writeUInt32LE(crc32(mark.subarray(0, 8)), 8);
  fs.writeFileSync(path.join(folder, 'cs1', 'disk', 'journal', 'synced'), mark);
  const file = path.join(folder, 'cluster.json');
  const { options, ...others } = JSON.parse(fs.readFileSync(file, 'utf8'));
  fs.writeFileSync(
    file,
    JSON.stringify({ ...others, options: { ...options, replicationGoal: 1, scrubMicros: 100_000 } }),
  );
}

beforeAll(async () => void (cluster = await startCluster(3, 2, 1, damage)));
afterAll(() => cluster.stop());

test('up continues without the damaged nodes and reports them', async () => {
  await until(() => cluster.output().includes('m1 lost its disk'));
  expect(cluster.output()).toMatch(/cs1 cannot start: the journal .* is corrupt/);
  expect(logOf('m1')).toContain('this master lost its disk');
});

test('a file with no intact replica shows up in the log and the status, and can still be moved', async () => {
  await cluster.client.put('/rotten', 'woof');
  const files = path.join(cluster.folder, 'cs2', 'disk', 'files');
  await until(() => {
    for (const name of fs.readdirSync(files)) fs.writeFileSync(path.join(files, name), 'meow', { flag: 'r+' });
    return logOf('cs2').includes('a replica is corrupt');
  });
  let result = { status: 0, output: '' };
  await until(async () => {
    result = await runBarkfs('status', '--dir', cluster.folder);
    return /m1 .* retired[^]*cs1 .* down[^]*cs2 .* damaged[^]*Some chunks have blocks with no intact copy/.test(
      result.output,
    );
  });
  expect(result.status).toBe(1);
  await cluster.client.move('/rotten', '/moved');
  await cluster.client.remove('/moved');
});
