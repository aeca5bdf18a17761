/** The workload for database clients: concurrent transfers between three accounts. */
import { randomInt, randomUUID } from 'node:crypto';
import { always } from 'barksim/inside';

const ACCOUNTS = [1, 2, 3];

/**
 * Makes three transfers at once, each of which shares an account with the others. Returns "fine" if all are stored.
 *
 * `transfer` reads both balances, writes new ones, and inserts its argument, in one transaction. `countTransfers`
 * returns how many of the given ids are stored.
 */
export async function moveMoney({ transfer, countTransfers }) {
  const transfers = ACCOUNTS.map((source) => {
    return { id: randomUUID(), source, target: (source % ACCOUNTS.length) + 1, amount: randomInt(1, 10) };
  });
  await Promise.all(transfers.map((each) => transfer(each)));
  const count = await countTransfers(transfers.map(({ id }) => id));
  always(count === transfers.length, 'a committed transfer is stored', `${count} of ${transfers.length} are stored`);
  return 'fine';
}

/** Returns the accounts with their balances after the transfer. */
export function applyTransfer(accounts, { source, amount }) {
  return accounts.map(({ id, balance }) => ({ id, balance: balance + (id === source ? -amount : amount) }));
}
