import { expect, it } from 'vitest';
import { findOnlySeeded } from '../../src/serial-runs/snapshots/seed-data.ts';
import type { Tables } from '../../src/serial-runs/snapshots/snapshot.ts';

const snapshotOf = (db: Tables) => ({ nodes: { db }, unreadable: {} });

function runWith(random: number) {
  const seeded = { users: [{ id: `user-${random}` }], wallets: [{ owner: null, balance: random }] };
  const wallets = [...seeded.wallets, { owner: `user-${random}`, balance: 10 }];
  return { initial: snapshotOf(seeded), state: snapshotOf({ ...seeded, wallets }) };
}

it('finds a column that is random only in an untouched row, but not an id that a new row refers to', () => {
  expect(findOnlySeeded(runWith(1), runWith(2))).toEqual(['db.wallets.balance']);
});
