/** Checks that the operator commands reject bad input before changing anything. These tests don't start any nodes. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { emptyMetadata, takeCheckpoint } from 'barkfs/nodes';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { BarkfsClient } from '../src/client.ts';
import { writeBackup } from '../src/cluster/backup-file.ts';
import { withNewNode } from '../src/cluster/change-cluster.ts';
import { readCluster, revisionOf } from '../src/cluster/cluster-folder.ts';
import { createCluster } from '../src/cluster/create-cluster.ts';
import { drainServer, removeServer } from '../src/operator/servers.ts';
import { runBarkfs } from './test-cluster.ts';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-test-'));
const folder = path.join(directory, 'cluster');
const fileOf = (name: string): string => path.join(directory, name);
const restore = (name: string): string[] => ['restore', fileOf(name), '--masters', '127.0.0.1'];

beforeAll(async () => {
  const local = ['127.0.0.1'];
  // Nothing listens on this port.
  await createCluster(folder, { hosts: { master: local, chunkserver: local, gateway: local }, port: 1 });
  const cluster = readCluster(folder);
  const backup = takeCheckpoint(emptyMetadata());
  writeBackup(fileOf('good'), cluster, backup);
  writeBackup(fileOf('foreign'), { ...cluster, id: 'other' }, backup);
  writeBackup(fileOf('later'), withNewNode(cluster, 'master', 'a.lan'), backup);
  fs.writeFileSync(fileOf('cut'), fs.readFileSync(fileOf('good')).subarray(0, -5));
});
afterAll(() => fs.rmSync(directory, { recursive: true }));

test.each([
  [['add', 'master', 'no host'], 'invalid address'],
  [['add', 'chunkserver', '127.0.0.1:2'], 'm1 already uses the address'],
  [['replace', 'm1', 'cs1'], 'cs1 is not a master in this cluster'],
  [['drain', 'm1'], 'm1 is not a chunkserver in this cluster'],
  [['remove', 'g1'], 'g1 is not a master or chunkserver'],
  [['purge'], 'expected either a path or --orphans'],
  [['backup', fileOf('good')], 'already exists. Choose a different file name'],
  [['backup', fileOf('missing/new')], `the directory ${fileOf('missing')} does not exist`],
  [['backup', fileOf('good/new')], `the directory ${fileOf('good')} does not exist`],
  [restore('cluster'), 'it is a directory'],
  [restore('missing'), 'there is no such file'],
  [restore('cluster/cluster.json'), 'expected a file written by `barkfs backup`'],
  [restore('cut'), 'it is damaged'],
  [restore('foreign'), 'it belongs to cluster other'],
  [restore('later'), 'cluster.json is older than the backup'],
  [restore('good'), 'try again with --force'],
])('%j is refused: %s', async (args, message) => {
  const contents = (): unknown[] => [fs.readdirSync(folder, { recursive: true }), readCluster(folder)];
  const before = contents();
  expect(await runBarkfs(...args, '--dir', folder)).toEqual({ status: 2, output: expect.stringContaining(message) });
  expect(contents()).toEqual(before);
});

test.each([
  ['drain', drainServer, true],
  ['remove', removeServer, false],
] as const)('%s asks the masters, and changes nothing if they refuse', async (_, command, isUp) => {
  const hosts = { master: ['127.0.0.1'], chunkserver: Array<string>(4).fill('127.0.0.1'), gateway: ['127.0.0.1'] };
  const large = fileOf(command.name);
  await createCluster(large, { hosts, port: 1 });
  const cluster = readCluster(large);
  const nodes = cluster.nodes.map((node) => ({
    ...node,
    isUp: isUp || node.name !== 'cs1',
    revision: revisionOf(cluster),
  }));
  const registered = [...nodes.keys()].filter((id) => nodes[id]!.isUp);
  const leader = { voters: [], draining: [], registered, counts: { unavailable: 0, underReplicated: 0 } };
  const client = {
    status: () => Promise.resolve({ ...cluster, nodes, leader }),
    operate: ({ f }: { f: string }) => Promise.reject(new Error(`${f} is refused`)),
  } as unknown as BarkfsClient;
  await expect(command(large, client, 'cs1')).rejects.toThrow('drain is refused');
  expect(readCluster(large)).toEqual(cluster);
});
