/** Checks that a real cluster survives corrupt blocks in every replica, and file errors on a node. */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CHUNK_BYTES, runBarkfs, startCluster, until, type TestCluster } from './test-cluster.ts';

const BLOCK_BYTES = 1_024;

let cluster: TestCluster;

beforeAll(async () => void (cluster = await startCluster(1, 3)));
afterAll(() => cluster.stop());

/** Stores a single-chunk file and corrupts one block of each replica. */
async function putAndCorrupt(name: string, size: number, blocks: readonly number[]): Promise<Buffer> {
  const content = randomBytes(size);
  await cluster.client.put(name, content);
  for (const [position, block] of blocks.entries()) {
    const folder = path.join(cluster.folder, `cs${position + 1}`, 'disk', 'files');
    const find = (): string | undefined =>
      fs.readdirSync(folder).find((file) => fs.readFileSync(path.join(folder, file)).equals(content));
    await until(find);
    const corrupt = Buffer.from(content);
    corrupt[block * BLOCK_BYTES]! ^= 1;
    fs.writeFileSync(path.join(folder, find()!), corrupt, { flag: 'r+' });
  }
  return content;
}

test('a file whose replicas are corrupt in different blocks is read and repaired', async () => {
  const content = await putAndCorrupt('/scattered', CHUNK_BYTES - 1, [1, 2, 3]);
  expect(await buffer(await cluster.client.get('/scattered'))).toEqual(content);
  await until(async () => (await runBarkfs('fsck', '--dir', cluster.folder)).status === 0);
});

test('a file with a lost block is reported as lost, but its other blocks can still be read', async () => {
  const content = await putAndCorrupt('/lost', CHUNK_BYTES - 2, [1, 1, 1]);
  await expect(cluster.client.get('/lost')).rejects.toMatchObject({ status: 500 });
  const { url, token } = cluster.client.connection;
  const response = await fetch(`${url}/lost`, { headers: { authorization: `Bearer ${token}`, range: 'bytes=2048-' } });
  expect(Buffer.from(await response.arrayBuffer())).toEqual(content.subarray(2 * BLOCK_BYTES));
  expect((await runBarkfs('fsck', '--dir', cluster.folder)).output).toMatch(/^lost +\/lost$/m);
});

test('up survives file errors on its only master, reports them once and restarts it', async () => {
  await cluster.client.put('/note', 'woof');
  const fileOf = (name: string): string => path.join(cluster.folder, 'm1', name);
  const pid = Number(fs.readFileSync(fileOf('pid'), 'utf8'));
  const broken = ['pid', 'log.jsonl'].map(fileOf);
  for (const file of broken) {
    fs.rmSync(file);
    fs.mkdirSync(file);
  }
  fs.renameSync(fileOf('key.pem'), fileOf('key.away'));
  process.kill(pid, 'SIGKILL');
  await until(() => cluster.output().includes('m1 cannot start'));

  // A different error proves that the supervisor retried.
  fs.renameSync(fileOf('cert.pem'), fileOf('cert.away'));
  await until(() => cluster.output().includes('cert.pem is missing'));
  for (const name of ['key', 'cert']) fs.renameSync(fileOf(`${name}.away`), fileOf(`${name}.pem`));
  expect(await text(await cluster.client.get('/note'))).toBe('woof');
  expect(cluster.output().match(/key\.pem is missing|Cannot write \S+(pid|log\.jsonl)/g)).toHaveLength(3);

  for (const file of broken) fs.rmdirSync(file);
  await until(() => fs.existsSync(fileOf('pid')));
});
