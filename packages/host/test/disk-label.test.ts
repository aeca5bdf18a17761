import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { lockDirectory } from '../src/disk/directory-lock.ts';
import { formatNode, type NodeOptions } from '../src/index.ts';
import { localCluster, startTestNode, temporaryDirectory } from './fixtures.ts';
import { store } from './programs/store.mjs';

async function formattedNode(): Promise<NodeOptions> {
  const cluster = { ...(await localCluster(2)), id: 'ours' };
  const node = {
    cluster,
    name: 'n1',
    program: store,
    options: {},
    directory: temporaryDirectory(),
    layout: { blockBytes: 8 },
  };
  await formatNode(node);
  return node;
}

function contentsOf(directory: string): unknown[] {
  return fs.readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) => {
    const file = path.join(directory, name);
    return [name, fs.statSync(file).isFile() && fs.readFileSync(file, 'hex')];
  });
}

test.each<[string, (node: NodeOptions, label: string) => Partial<NodeOptions> | void]>([
  ['the cluster id "ours": expected "theirs"', ({ cluster }) => ({ cluster: { ...cluster, id: 'theirs' } })],
  ['the node name "n1": expected "n2"', () => ({ name: 'n2' })],
  ['blockBytes 8: expected 4', () => ({ layout: { blockBytes: 4 } })],
  ['the format version 99', (_, label) => fs.writeFileSync(label, '{"format":99}')],
  ['label.json is unreadable', (_, label) => fs.writeFileSync(label, '{')],
  ['it contains data but no label.json', (_, label) => fs.rmSync(label)],
])('a disk is rejected and left unchanged: %s', async (reason, change) => {
  const node = await formattedNode();
  const changed = { ...node, ...change(node, path.join(node.directory, 'label.json')) };
  const before = contentsOf(node.directory);
  await expect(startTestNode(changed)).rejects.toThrow(reason);
  expect(contentsOf(node.directory)).toEqual(before);
});

test('an empty disk belongs to the first node that starts with it', async () => {
  const shared = { cluster: await localCluster(2), program: store, directory: temporaryDirectory() };
  await (await startTestNode({ ...shared, name: 'n1' })).stop();
  await expect(startTestNode({ ...shared, name: 'n2' })).rejects.toThrow('the node name "n1"');
});

test('a process on other ports cannot use a directory until its owner is killed, even with a long path', async () => {
  const shared = { name: 'n1', directory: path.join(temporaryDirectory(), 'long'.repeat(40)) };
  const owner = fork(new URL('programs/store-process.mjs', import.meta.url), [
    JSON.stringify({ ...shared, cluster: await localCluster(1) }),
  ]);
  onTestFinished(() => void owner.kill('SIGKILL'));
  await once(owner, 'message');
  const second = { ...shared, cluster: await localCluster(1), program: store };
  await expect(startTestNode(second)).rejects.toThrow(/cannot lock .*: another process is using it/);
  owner.kill('SIGKILL');
  await once(owner, 'exit');
  await (await startTestNode(second)).stop();
  expect(fs.readdirSync(shared.directory).filter((name) => name.startsWith('lock'))).toEqual([]);
});

test('at most one of several simultaneous attempts to lock a directory succeeds', async () => {
  const directory = temporaryDirectory();
  const attempts = await Promise.allSettled([1, 2, 3, 4].map(() => lockDirectory(directory)));
  const unlocks = attempts.flatMap((attempt) => (attempt.status === 'fulfilled' ? [attempt.value] : []));
  for (const unlock of unlocks) unlock();
  expect(unlocks.length).toBeLessThanOrEqual(1);
});
