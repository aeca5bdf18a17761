import os from 'node:os';
import { expect, test } from 'vitest';
import { clusterStatus, isComplete, statusOfNode, type ClusterStatus } from '../src/cluster/status.ts';

const NODES = [
  { name: 'm1', role: 'master' },
  { name: 'm2', role: 'master' },
  { name: 'cs1', role: 'chunkserver' },
  { name: 'cs2', role: 'chunkserver', isRemoved: true },
];

type Replies = Record<string, object | undefined>;

function leads(changes: object = {}, term = 2): object {
  return { term, leading: { registered: [2], voters: [0, 1], orphans: null, counts: {}, ...changes } };
}

/** Returns the status of a healthy cluster in which some nodes reply differently, or not at all. */
function statusWith(changes: Replies): Promise<ClusterStatus> {
  const replies: Replies = { m1: leads(), m2: {}, cs1: {}, ...changes };
  return clusterStatus({ cluster: { nodes: NODES }, statusOf: (id: number) => replies[NODES[id]!.name] } as never);
}

test.each<[string, Replies]>([
  ['bad: There is no leader', { m1: {} }],
  ['bad: Some chunks have blocks with no intact copy', { m1: leads({ counts: { unavailable: 1 } }) }],
  ['warning: Some chunks are under-replicated', { m1: leads({ counts: { underReplicated: 1 } }) }],
  ['warning: After a restore, chunks that no file uses', { m1: leads({ orphans: 0 }) }],
  ['warning: cs1 is down', { m1: leads({ registered: [] }), cs1: undefined }],
  ['warning: cs1 is not registered', { m1: leads({ registered: [] }) }],
  ['warning: m2 cannot vote until it replaces an existing master', { m1: leads({ voters: [0] }) }],
  ['warning: m2 has an outdated cluster.json', { m2: { revision: 4 } }],
  ['warning: cs1 has an outdated cluster.json', { m2: { revision: 6 }, cs1: { revision: 5 } }],
  ['warning: m2 lost its disk', { m2: { isRetired: true } }],
  ["warning: cs1's disk is full or nearly full.", { cs1: { isFull: true } }],
  ['warning: cs1 has found corrupt data', { cs1: { corrupt: 1, failedReads: 1 } }],
])('the status reports exactly one problem: "%s"', async (expected, replies) => {
  const { problems } = await statusWith(replies);
  expect(problems.map(({ severity, text }) => `${severity}: ${text}`)).toEqual([expect.stringContaining(expected)]);
});

test('the worst problem comes first', async () => {
  const { problems } = await statusWith({ m1: {}, cs1: { isFull: true } });
  expect(problems.map(({ severity }) => severity)).toEqual(['bad', 'warning']);
});

test.each([
  [1, 'm1'],
  [3, 'm2'],
])('if m1 leads term 2 and m2 term %i, the leader is %s', async (term, name) => {
  expect(await statusWith({ m2: leads({}, term) })).toMatchObject({ leader: { name }, problems: [] });
});

test('the newest event comes first', async () => {
  const { events } = await statusWith({ m2: { events: [{ atMillis: 1 }] }, cs1: { events: [{ atMillis: 2 }] } });
  expect(events.map(({ node }) => node)).toEqual(['cs1', 'm2']);
});

test('a cluster is complete if every node that is not excluded is up and registered', async () => {
  expect(isComplete(await statusWith({}))).toBe(true);
  expect(isComplete(await statusWith({ m2: undefined }))).toBe(false);
  expect(isComplete(await statusWith({ m2: undefined }), ['m2'])).toBe(true);
  expect(isComplete(await statusWith({ m1: leads({ registered: [] }) }))).toBe(false);
});

test.each([
  [0, 1, false],
  [9, 1, true],
  [0, Infinity, true],
])(
  'a chunk server that was full until %i, with chunks of %d bytes, is full at 5: %s',
  (fullUntil, chunkBytes, isFull) => {
    const replicas = new Map([[], [], [4]].map((corruptBlocks, handle) => [handle, { length: 10, corruptBlocks }]));
    const events = new Map([['barkfs/unreadable-data', { count: 2 }]]);
    const report = statusOfNode('chunkserver', os.tmpdir(), 1);
    const status = report({ replicas, fullUntil, options: { chunkBytes } }, 5, events as never);
    expect(status).toMatchObject({ replicas: 3, bytes: 30, corrupt: 1, failedReads: 2, isFull });
  },
);
