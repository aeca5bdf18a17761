/** Helpers for the test programs, which run inside the simulation. */
import { MongoClient, type ClientSession } from 'mongodb';

export { setTimeout as sleep } from 'node:timers/promises';
export { MongoClient };

/** The prefix distinguishes these lines from a node's other notes. */
export const print = (...values: unknown[]): void => console.log(`> ${values.map(String).join(' ')}`);

export const client = new MongoClient('mongodb://db/test');
export const accounts = client.db().collection<{ _id: number; balance: number }>('accounts');

export function begin(): ClientSession {
  const session = client.startSession();
  session.startTransaction();
  return session;
}

export function add(_id: number, balance: number, session?: ClientSession): Promise<unknown> {
  return accounts.updateOne({ _id }, { $inc: { balance } }, session && { session });
}

export async function balances(): Promise<string> {
  return (await accounts.find().toArray()).map(({ balance }) => balance).join();
}

/** Returns `ok`, or the name of the error. */
export function outcome(result: Promise<unknown>): Promise<string> {
  return result.then(
    () => 'ok',
    (error) => error.codeName ?? error.code ?? error.name,
  );
}
