import { expect, it } from 'vitest';
import { withKitSpelling } from '../../src/raft/spellings.ts';

const { view } = withKitSpelling({
  group: 'n',
  view: (state) => state,
  ids: { n1: 1, n2: 2, n3: 3 },
  roles: { leader: 'LEADER', follower: [0, 3] },
});

it('translates one-based ids and role names without copying the log', () => {
  const log = [{ term: 1 }];
  const translated = view({ term: 1, role: 'LEADER', votedFor: 1, log, matchIndex: new Map([[3, 1]]) })!;
  expect(translated).toMatchObject({ role: 'leader', votedFor: 'n1', matchIndex: [undefined, undefined, 1] });
  expect(translated.log).toBe(log);
});

it('treats 0 as "no node" unless a node has that id', () => {
  expect(view({ term: 1, role: 3, votedFor: 0 })).toEqual({ term: 1, role: 'follower', votedFor: null });
});

it('rejects an array indexed by one-based ids', () => {
  expect(() => view({ term: 1, role: 'LEADER', matchIndex: [0, 7, 8, 9] })).toThrow('more items than there are nodes');
});
