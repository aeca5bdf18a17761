import { expect, it } from 'vitest';
import { compareSnapshots, findReferences, learnVarying, NO_NOISE } from '../../src/serial-runs/snapshots/compare.ts';
import { describeDifference, describePartialWrite } from '../../src/serial-runs/snapshots/describe-difference.ts';
import type { Snapshot, Tables } from '../../src/serial-runs/snapshots/snapshot.ts';

const db = (tables: Tables): Snapshot => ({ nodes: { db: tables }, unreadable: {} });

function linesOf(seen: Tables, expected: Tables, generated: string[] = []): string[] {
  return describeDifference(compareSnapshots(db(seen), db(expected), { ...NO_NOISE, generated }).rows);
}

it('learns generated columns, fields in JSON, and objects with generated keys', () => {
  const run = (id: string) => db({ t: [{ id, name: 'a', data: { items: [{ id, count: 1 }], byId: { [id]: 1 } } }] });
  const generated = learnVarying(run('x'), run('y'));
  expect(generated).toEqual(['db.t.data.byId', 'db.t.data.items.id', 'db.t.id']);
  expect(compareSnapshots(run('v'), run('w'), { ...NO_NOISE, generated }).rows).toEqual([]);
});

it('counts duplicate rows, and ignores row order', () => {
  expect(linesOf({ t: [{ n: 1 }, { n: 2 }, { n: 1 }] }, { t: [{ n: 2 }, { n: 1 }] })).toEqual([
    'there is an extra row in db.t (n 1)',
  ]);
});

it('shows a changed row once, with the columns that differ', () => {
  const wallets = (...balances: number[]) => ({ wallet: balances.map((balance, id) => ({ id, balance })) });
  expect(linesOf(wallets(70, 5), wallets(5, 70))).toEqual([
    'balance is 70 instead of 5 in db.wallet (id 0)',
    'balance is 5 instead of 70 in db.wallet (id 1)',
  ]);
});

it('distinguishes a generated value from null', () => {
  expect(linesOf({ t: [{ at: null }] }, { t: [{ at: 7 }] }, ['db.t.at'])).toEqual(['at is null instead of 7 in db.t']);
});

it('distinguishes null from an absent field', () => {
  expect(linesOf({ t: [{ id: 1, at: null }] }, { t: [{ id: 1 }] })).toEqual([
    'at is null instead of absent in db.t (id 1)',
  ]);
});

it('allows ids to differ, but not a reference to the wrong row', () => {
  const generated = ['db.users.id', 'db.posts.author'];
  const blog = (ann: string, bob: string, author: string) => ({
    users: [
      { id: ann, name: 'ann' },
      { id: bob, name: 'bob' },
    ],
    posts: [{ author, title: 'hi' }],
  });
  for (const [one, two] of [
    ['100001', '100002'],
    ['u#1', 'u#2'],
  ] as const) {
    expect(linesOf(blog(one, two, one), blog(two, one, two), generated)).toEqual([]);
    expect(linesOf(blog(one, two, one), blog(one, two, two), generated)).toContain(
      "db.posts (title 'hi') is linked to the wrong rows by author",
    );
  }
});

it('distinguishes keys and foreign keys from other generated fields', () => {
  const data = db({ users: [{ id: 'users#1', hash: 'f81d4fae' }], links: [{ user: 'users#1' }] });
  expect(findReferences(data, ['db.users.id', 'db.users.hash', 'db.links.user'])).toEqual([
    'db.users.id',
    'db.links.user',
  ]);
});

it('does not treat equal timestamps as a reference', () => {
  const at = (changed: string) => ({ t: [{ created: '2030-01-01', changed }] });
  expect(linesOf(at('2030-01-01'), at('2030-01-02'), ['db.t.created', 'db.t.changed'])).toEqual([]);
});

it('lists what a request wrote and what is missing, without secrets', () => {
  const users = [{ name: 'ann', password: 'hunter22' }];
  const before = db({ seats: [{ free: 2 }] });
  const seen = db({ users, seats: [{ free: 2 }] });
  const complete = db({ users, seats: [{ free: 1 }] });
  expect(describePartialWrite({ before, seen, complete }, NO_NOISE)).toEqual({
    made: ["a new row in db.users (name 'ann', password ***)"],
    missing: ['db.seats: free from 2 to 1'],
  });
});
