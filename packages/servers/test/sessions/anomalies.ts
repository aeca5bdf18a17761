/**
 * Searches for the transaction anomalies listed by Hermitage (github.com/ept/hermitage; Adya et al., ICDE 2000). This
 * runs inside the simulation. Interleavings aren't scripted: transactions run concurrently, with seeded pauses.
 */
import { setTimeout as sleep } from 'node:timers/promises';

interface Database<Session> {
  connect(): Promise<Session>;
  /** Returns the values that the last statement selects, `ok`, or an error code. */
  ask(session: Session, sql: string): Promise<string>;
  /** The SQL that starts a transaction. If it is empty, each statement autocommits. */
  readonly begin: string;
  /** The error code for a transaction that is aborted because of a conflict. */
  readonly conflict: string;
}

interface Anomaly {
  /** The transactions, which start with x and y at 0 and commit unless they roll back explicitly. */
  readonly transactions: readonly (readonly string[])[];
  /** Receives each transaction's reads, followed by the final x and y. Only called if no transaction failed. */
  hasOccurred(...reads: number[][]): boolean;
}

const read = (name: string): string => `select value from item where name = '${name}'`;
const write = (name: string, value: string | number): string =>
  `update item set value = ${value} where name = '${name}'`;
const COUNT = 'select count(*) from item where value = 5';
const insert = (number: number): string => `insert into item values ('z${number}', 5)`;
const INCREMENT_BOTH = [write('x', 'value + 1'), write('y', 'value + 1')];
/** `?` is the last value that the transaction has read. */
const READ_AND_INCREMENT = [read('x'), write('x', '? + 1')];

export const ANOMALIES: Readonly<Record<string, Anomaly>> = {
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
  PMP: { transactions: [[COUNT, COUNT], [insert(1)]], hasOccurred: ([before, after]) => before !== after },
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
    transactions: [1, 2].map((number) => [COUNT, insert(number)]),
    hasOccurred: ([first], [second]) => first === 0 && second === 0,
  },
};

/** MySQL prevents two anomalies only for transactions that do not write. A write sees the newest rows. */
export const WITH_WRITES: typeof ANOMALIES = {
  'PMP with a write': {
    transactions: [
      [COUNT, 'update item set value = 6 where value = 5', 'select count(*) from item where value = 6'],
      [insert(1)],
    ],
    hasOccurred: ([before, after]) => before !== after,
  },
  'G-single with a write': {
    transactions: [[read('x'), write('y', 'value + 10'), read('y')], INCREMENT_BOTH],
    hasOccurred: ([x, y]) => x === 0 && y === 11,
  },
};

/** Some anomalies are rare, so those that are expected get more attempts. */
const MAX_ROUNDS = 100;

/** Yields the name of each anomaly that occurs, once. */
export async function* search<Session>(
  database: Database<Session>,
  anomalies: typeof ANOMALIES,
  rounds: number,
  expected: readonly string[],
): AsyncIterable<string> {
  const { connect, ask } = database;
  const sessions = [await connect(), await connect(), await connect()] as const;
  await ask(sessions[0], 'create table item (name varchar(2) primary key, value int)');
  for (const [name, { transactions, hasOccurred }] of Object.entries(anomalies)) {
    for (let round = 0; round < (expected.includes(name) ? MAX_ROUNDS : rounds); round += 1) {
      await ask(sessions[0], "delete from item; insert into item values ('x', 0), ('y', 0)");
      const reads = await Promise.all(transactions.map((each, client) => transact(database, sessions[client]!, each)));
      const final = (await ask(sessions[0], 'select value from item order by name')).split(' ').map(Number);
      if (!reads.every((each) => each !== undefined) || !hasOccurred(...reads, final)) continue;
      yield name;
      break;
    }
  }
}

/** Runs a transaction and returns the values it read, or undefined after a conflict. */
async function transact<Session>(
  { ask, begin, conflict }: Database<Session>,
  session: Session,
  statements: readonly string[],
): Promise<number[] | undefined> {
  const values: number[] = [];
  for (const [position, sql] of [...statements, ...(statements.includes('rollback') ? [] : ['commit'])].entries()) {
    // One long pause gives another transaction time to run to completion.
    await sleep(Math.random() * (Math.random() < 0.5 ? 5 : 100));
    const result = await ask(session, (position === 0 ? begin : '') + sql.replace('?', String(values.at(-1))));
    if (result === conflict) return void (await ask(session, 'rollback'));
    if (/^\d\d?$/.test(result)) values.push(Number(result));
    else if (result !== 'ok') throw new Error(`${sql} fails with ${result}`);
  }
  return values;
}
