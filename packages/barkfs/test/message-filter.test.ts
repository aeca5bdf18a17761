import { BARKFS_MESSAGE_TYPES, RAFT_MESSAGE_TYPES } from 'barkfs/nodes';
import { expect, test } from 'vitest';
import { ROLES, type Role } from '../src/cluster/cluster-folder.ts';
import { messageFilterOf } from '../src/cluster/message-filter.ts';

const nodes = ROLES.map((role) => ({ name: role, role, address: '' }));

function refusalOf(sender: Role, receiver: Role, type: string, fields = {}): string | undefined {
  return messageFilterOf({ nodes }, receiver, 100)({ type, ...fields }, ROLES.indexOf(sender));
}

test('only masters can send Raft messages', () => {
  const fields = { term: 1_000, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, memberSession: 0 };
  expect(refusalOf('master', 'master', 'append-entries', fields)).toBeUndefined();
  for (const sender of ['chunkserver', 'gateway'] as const)
    for (const type of RAFT_MESSAGE_TYPES)
      expect(refusalOf(sender, 'master', type, fields)).toMatch(/must not|unknown/);
});

test('no node accepts a message without fields', () => {
  for (const type of [...BARKFS_MESSAGE_TYPES, ...RAFT_MESSAGE_TYPES, 'constructor'])
    for (const sender of ROLES) for (const receiver of ROLES) expect(refusalOf(sender, receiver, type)).toBeDefined();
});

test.each([{ offset: -1 }, { length: 101 }, { chain: [3] }, { client: '1' }, { data: null }])(
  'pushed data with %o is refused',
  (wrong) => {
    const fields = { client: 2, request: 1, offset: 0, data: 'woof', length: 4, chain: [1] };
    expect(refusalOf('gateway', 'chunkserver', 'push-data', fields)).toBeUndefined();
    expect(refusalOf('gateway', 'chunkserver', 'push-data', { ...fields, ...wrong })).toContain(Object.keys(wrong)[0]);
  },
);
