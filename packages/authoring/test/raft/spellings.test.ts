import { expect, it } from 'vitest';
import { withKitSpelling } from '../../src/raft/spellings.ts';

const { view } = withKitSpelling({
  group: 'n',
  view: (state) => state,
  ids: { n1: 1, n2: 2, n3: 3 },
  roles: { leader: 'LEADER', follower: [0, 3] },
});

it('translates ids from 1 and roles, and does not copy the log', () => {
  const log = [{ term: 1 }];
  const translated = view({ term: 1, role: 'LEADER', votedFor: 1, log, matchIndex: new Map([[3, 1]]) })!;
  expect(translated).toMatchObject({ role: 'leader', votedFor: 'n1', matchIndex: [undefined, undefined, 1] });
  expect(translated.log).toBe(log);
});

it('takes 0 for no node if no node has that id', () => {
  expect(view({ term: 1, role: 3, votedFor: 0 })).toEqual({ term: 1, role: 'follower', votedFor: null });
});

it('refuses an array that is indexed by ids from 1', () => {
  expect(() => view({ term: 1, role: 'LEADER', matchIndex: [0, 7, 8, 9] })).toThrow('longer than the group');
});
