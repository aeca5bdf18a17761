/** Tests the operator commands against a scripted gateway. See `runbook.long.test.ts` for tests with real nodes. */
import path from 'node:path';
import { emptyMetadata, takeCheckpoint } from 'barkfs/nodes';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { workingDirectory } from '../../../testing/test-kit.ts';
import type { BarkfsClient } from '../src/client.ts';
import { writeBackup } from '../src/cluster/backup-file.ts';
import { withNewNode } from '../src/cluster/change-cluster.ts';
import { readCluster, writeCluster, type BarkfsCluster } from '../src/cluster/cluster-folder.ts';
import { HttpError } from '../src/http-error.ts';
import { restore } from '../src/operator/backups.ts';
import { purge, undelete } from '../src/operator/deleted-files.ts';
import { fsck } from '../src/operator/fsck.ts';
import { drainServer, removeServer, replaceMaster } from '../src/operator/servers.ts';

const CLUSTER: BarkfsCluster = {
  id: 'ours',
  options: { replicationGoal: 1 },
  nodes: [
    { name: 'm1', role: 'master', address: 'a:1' },
    { name: 'm2', role: 'master', address: 'a:2' },
    { name: 'cs1', role: 'chunkserver', address: 'a:3' },
    { name: 'cs2', role: 'chunkserver', address: 'a:4' },
    { name: 'g1', role: 'gateway', address: 'a:5', http: 'a:6' },
  ],
};

/** The differences from a healthy cluster, whose only voter is m1. */
interface Situation {
  readonly id?: string;
  readonly down?: string;
  readonly retired?: string;
  readonly leader?: object | null;
  /** Fields to include in every operation's result. */
  readonly result?: object;
}

/** The requests to the gateway, and the printed lines. */
let transcript: string[];

beforeEach(() => {
  transcript = [];
  writeCluster(workingDirectory(), CLUSTER);
  vi.spyOn(console, 'log').mockImplementation((line) => transcript.push(line));
  // Fake the clock so that commands time out immediately instead of waiting for the cluster.
  let millis = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (millis += 60_000));
  return () => vi.restoreAllMocks();
});

function gateway({ id = 'ours', down, retired, leader = {}, result }: Situation = {}): BarkfsClient {
  const nodes = CLUSTER.nodes.map((node) => ({ ...node, isUp: node.name !== down, isRetired: node.name === retired }));
  const registered = [2, 3].filter((server) => nodes[server]!.isUp);
  const healthy = { voters: [0], draining: [], registered, counts: { unavailable: 0, underReplicated: 0 } };
  return {
    status: async () => ({ id, nodes, leader: leader && { ...healthy, ...leader } }),
    mkdir: async (directory: string) => transcript.push(`mkdir ${directory}`),
    async operate(request: { path?: string }) {
      if (request.path === '/a/taken') throw new HttpError(405, 'it exists');
      transcript.push(Object.values(request).join(' '));
      return { replicasLeft: 0, corruptReplicas: 0, report: [], ...result };
    },
  } as unknown as BarkfsClient;
}

function removedNodes(): string[] {
  return readCluster(workingDirectory()).nodes.flatMap(({ name, isRemoved }) => (isRemoved === true ? name : []));
}

test('a new node gets the next name and the next ports', () => {
  expect(withNewNode(CLUSTER, 'master', 'b').nodes.at(-1)).toEqual({
    name: 'm3',
    role: 'master',
    address: 'b:7',
    metrics: '127.0.0.1:8',
  });
  expect(() => withNewNode({ ...CLUSTER, tls: false }, 'master', 'b')).toThrow('expected a loopback address');
});

describe('remove', () => {
  test.each<[string, Situation]>([
    ['m2', {}],
    ['cs1', { leader: { draining: [2] } }],
    ['cs1', { down: 'cs1' }],
  ])('removes %s with %j', async (name, situation) => {
    await removeServer(workingDirectory(), gateway(situation), name);
    expect(removedNodes()).toEqual([name]);
  });

  test.each<[string, Situation, string]>([
    ['m1', {}, 'is a voting master'],
    ['m2', { leader: null }, 'there is no leader'],
    ['m2', { id: 'theirs' }, 'belongs to cluster theirs'],
    ['cs1', {}, 'is not drained'],
    ['cs1', { leader: { draining: [2] }, result: { replicasLeft: 1 } }, 'is not drained'],
    ['cs1', { down: 'cs2' }, 'too few chunk servers'],
    ['cs1', { leader: { draining: [3] } }, 'too few chunk servers'],
    ['cs1', { down: 'cs1', leader: { counts: { unavailable: 1 } } }, 'blocks that cs1 may have'],
    ['cs1', { down: 'cs1', leader: { counts: { underReplicated: 1 } } }, 'not been replaced yet'],
    ['cs1', { down: 'cs1', leader: { registered: [2, 3] } }, 'not been replaced yet'],
  ])('keeps %s with %j: %s', async (name, situation, reason) => {
    await expect(removeServer(workingDirectory(), gateway(situation), name)).rejects.toThrow(reason);
    expect(removedNodes()).toEqual([]);
  });
});

describe('replace', () => {
  test.each([0, 1])('removes the old master, even when run a second time (voter: %i)', async (voter) => {
    await replaceMaster(workingDirectory(), gateway({ leader: { voters: [voter] } }), 'm1', 'm2');
    expect([transcript[0], removedNodes()]).toEqual(['replace-master 0 1', ['m1']]);
  });

  test.each<[Situation, string]>([
    [{ leader: { voters: [0, 1] } }, 'expected a voting master'],
    [{ leader: { voters: [] } }, 'expected a voting master'],
    [{ down: 'm2' }, 'm2 is not responding'],
    [{ retired: 'm2' }, 'm2 lost its disk'],
  ])('changes nothing with %j: %s', async (situation, reason) => {
    await expect(replaceMaster(workingDirectory(), gateway(situation), 'm1', 'm2')).rejects.toThrow(reason);
    expect([transcript, removedNodes()]).toEqual([[], []]);
  });
});

test('drain needs a running server and finishes when no replicas are left', async () => {
  await expect(drainServer(workingDirectory(), gateway({ down: 'cs1' }), 'cs1')).rejects.toThrow('cs1 is down');
  await drainServer(workingDirectory(), gateway(), 'cs1');
  expect(transcript).toEqual(['drain 2', 'cs1 is drained.']);
});

test.each<[Situation, string]>([
  [{ down: 'm2' }, 'these masters are still up: m1.'],
  [{ leader: null }, 'these masters are still up: m1, m2.'],
  [{ leader: null, retired: 'm1' }, 'authority.pem is missing'],
])('restore only proceeds if a majority of the masters is lost: %j', async (situation, reason) => {
  const file = path.join(workingDirectory(), 'backup');
  writeBackup(file, CLUSTER, takeCheckpoint(emptyMetadata()));
  await expect(
    restore(workingDirectory(), gateway(situation), { file, places: ['b'], isForced: true }),
  ).rejects.toThrow(reason);
});

describe('fsck', () => {
  const report = [
    { path: '/a', damage: 'lost' },
    { path: '/b', damage: 'degraded' },
    { path: '/c', damage: 'degraded' },
    { path: '/.deleted/1', damage: 'lost' },
  ];

  test('verifies every running server, even before it has registered', async () => {
    await fsck(gateway({ leader: { registered: [2] } }));
    expect(transcript).toContain('cs2       verified, corrupt replicas: 0');
    expect(transcript.at(-1)).toBe('No damaged files found.');
  });

  test.each<[string, Situation]>([
    ['servers not verified: 1', { down: 'cs2' }],
    ['corrupt replicas: 6', { result: { corruptReplicas: 3 } }],
    ['lost files: 1, degraded files: 2', { result: { report } }],
  ])('fails with "%s"', async (message, situation) => {
    await expect(fsck(gateway(situation))).rejects.toMatchObject({ message });
  });
});

describe('deleted files', () => {
  const report = ['/a/b/c', '/a/b/c', '/a/taken', '/ab', '/.barkfs/g1/1'].map((path, fileId) => ({ path, fileId }));
  const client = gateway({ result: { report } });

  test('are restored once per path, after their directories', async () => {
    await undelete(client, 'a');
    expect(transcript.slice(1)).toEqual([
      'mkdir /a',
      'mkdir /a/b',
      'undelete /a/b/c',
      'Restored files: 1. Skipped because their paths are taken: 1.',
    ]);
  });

  test.each([
    ['/.barkfs', 'no deleted files found'],
    ['/a/taken', 'Move them first'],
  ])('in %s cannot be restored: %s', async (top, reason) => {
    await expect(undelete(client, top)).rejects.toThrow(reason);
  });

  test('have all of their versions purged', async () => {
    await purge(client, '/a/b');
    expect(transcript.slice(1)).toEqual(['delete /.deleted/0', 'delete /.deleted/1', 'Purged files: 2.']);
  });
});
