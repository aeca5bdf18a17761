/**
 * Searches for the anomalies of transactions that Hermitage lists (github.com/ept/hermitage; Adya et al., ICDE 2000). It runs
 * inside the simulation. No interleaving is scripted: transactions run at once, and the seed decides their pauses.
 */
import { ask, connect, print, sleep, type Session } from './sql-client.ts';

interface Anomaly {
  /** They start with x and y at 0, and end with COMMIT unless they roll back. */
  readonly transactions: readonly (readonly string[])[];
  /** Gets what each transaction has read, and last the final x and y. It runs only if no transaction has failed. */
  hasOccurred(...reads: number[][]): boolean;
}

const read = (name: string): string => `select value from item where name = '${name}'`;
const write = (name: string, value: string | number): string =>
  `update item set value = ${value} where name = '${name}'`;
const COUNT = 'select count(*) from item where value = 5';
const INSERT = "insert into item values ('z', 5)";
const INCREMENT_BOTH = [write('x', 'value + 1'), write('y', 'value + 1')];
/** `?` is the last value that the transaction has read. */
const READ_AND_INCREMENT = [read('x'), write('x', '? + 1')];

const ANOMALIES: Readonly<Record<string, Anomaly>> = {
  G0: {
    transactions: [1, 2].map((value) => [write('x', value), write('y', value)]),
    hasOccurred: (_first, _second, [x, y]) => x !== y,
  },
  G1a: { transactions: [[read('x')], [write('x', 1), 'rollback']], hasOccurred: ([x]) => x === 1 },
  G1b: { transactions: [[read('x')], [write('x', 1), write('x', 2)]], hasOccurred: ([x]) => x === 1 },
  G1c: {
    transactions: [
      [write('x', 1), read('y')],
      [write('y', 1), read('x')],
    ],
    hasOccurred: ([y], [x]) => x === 1 && y === 1,
  },
  OTV: { transactions: [[read('x'), read('y')], INCREMENT_BOTH, INCREMENT_BOTH], hasOccurred: ([x, y]) => y! < x! },
  PMP: { transactions: [[COUNT, COUNT], [INSERT]], hasOccurred: ([before, after]) => before !== after },
  P4: { transactions: [READ_AND_INCREMENT, READ_AND_INCREMENT], hasOccurred: (_first, _second, [x]) => x === 1 },
  'G-single': { transactions: [[read('x'), read('y')], INCREMENT_BOTH], hasOccurred: ([x, y]) => x! < y! },
  'G2-item': {
    transactions: [
      [read('y'), write('x', 1)],
      [read('x'), write('y', 1)],
    ],
    hasOccurred: ([y], [x]) => x === 0 && y === 0,
  },
  G2: {
    transactions: [1, 2].map(() => [COUNT, INSERT]),
    hasOccurred: ([first], [second]) => first === 0 && second === 0,
  },
};

/** Prints the name of each anomaly when it occurs. With the level `none`, each statement commits by itself. */
export async function search(level: string, rounds: number): Promise<void> {
  const sessions = [await connect(), await connect(), await connect()] as const;
  await sessions[0].query('create table item (name text, value int)');
  for (let round = 0; round < rounds; round += 1) {
    for (const [name, { transactions, hasOccurred }] of Object.entries(ANOMALIES)) {
      await sessions[0].query("delete from item; insert into item values ('x', 0), ('y', 0)");
      const reads = await Promise.all(transactions.map((each, client) => transact(sessions[client]!, level, each)));
      const final = (await ask(sessions[0], 'select value from item order by name')).split(' ').map(Number);
      if (reads.every((each) => each !== undefined) && hasOccurred(...reads, final)) print(name);
    }
  }
}

/** Returns the values that it has read, or undefined after a serialization failure. */
async function transact(session: Session, level: string, statements: readonly string[]): Promise<number[] | undefined> {
  const values: number[] = [];
  for (const [position, sql] of [...statements, ...(statements.includes('rollback') ? [] : ['commit'])].entries()) {
    // One long pause lets a whole transaction pass.
    await sleep(Math.random() * (Math.random() < 0.5 ? 5 : 100));
    const begin = position === 0 && level !== 'none' ? `begin isolation level ${level}; ` : '';
    try {
      const { rows } = [await session.query(begin + sql.replace('?', String(values.at(-1))))].flat().at(-1)!;
      values.push(...rows.map((row) => Number(Object.values(row)[0])));
    } catch (error) {
      if ((error as { code?: string }).code !== '40001') throw error;
      return void (await session.query('rollback'));
    }
  }
  return values;
}
