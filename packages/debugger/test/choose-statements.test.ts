import { aboutQuery } from '@barksim/wire';
import type { QuerySubject } from '@barksim/wire';
import { expect, it } from 'vitest';
import { chooseStatements } from '../src/story/services/choose-statements.ts';
import type { StatementFact } from '../src/story/services/facts.ts';

/** A statement belongs to transaction 1, unless it ends with a comment such as `-- 2`. */
function factOf(sql: string, eventIndex: number): StatementFact {
  const table = /(?:from|update) (\w+)/.exec(sql)?.[1];
  const session = { client: 'app', transaction: Number(/-- (\d)/.exec(sql)?.[1] ?? 1) };
  const known = [...sql.matchAll(/(\w+) = (\d)/g)].map(([, column, value]) => ({ column: column!, values: [value!] }));
  const action = sql.startsWith('update') ? 'change' : 'read';
  const access = {
    action,
    known,
    assigned: [],
    given: known.map(({ column }) => column),
    isUnconditional: false,
  } as const;
  return {
    kind: 'statement',
    node: 'db',
    at: { eventIndex, atMicros: eventIndex, order: eventIndex },
    step: {
      type: 'statement',
      session,
      batch: { id: '', sql },
      result: '(balance 100)',
      accesses: table === undefined ? [] : [{ ...access, table }],
      isFailed: false,
      hasEffect: true,
      tookMicros: 0,
    },
  };
}

it('tells a repeated read once, also with a further condition, and reads of different rows with equal results', () => {
  const reads = [1, 1, '1 and bank = 7', 2].map((id) => `select balance from account where id = ${id}`);
  const facts = ['begin', ...Array<string>(12).fill('select * from cart'), ...reads, 'commit'].map(factOf);
  const query: QuerySubject = aboutQuery('select * from account');
  const { told } = chooseStatements(facts, { of: () => 0 }, { about: [query] });
  expect([...told.keys()]).toEqual([facts[0], ...facts.slice(-3)]);
});

it('tells the last two transactions that write a checked table, if the violation leads to no others', () => {
  const writes = [1, 2, 3].map((transaction) => `update account set balance = 5 -- ${transaction}`);
  const facts = [...writes, 'select * from job -- 4'].map(factOf);
  const { told } = chooseStatements(facts, { of: () => 0 }, { about: [aboutQuery('select * from account')] });
  expect([...told.keys()]).toEqual(facts.slice(1, 3));
});

it('keeps the writers of a checked table beside a related read, and prefers a related writer', () => {
  const writes = [1, 2, 3].map((transaction) => `update account set balance = 5 -- ${transaction}`);
  const facts = [...writes, 'select * from job -- 4'].map(factOf);
  const about = [aboutQuery('select * from account')];
  const toldFor = (related: number) => [
    ...chooseStatements(facts, { of: (fact) => Number(fact === facts[related]) }, { about }).told.keys(),
  ];
  expect(toldFor(3)).toEqual(facts.slice(1));
  expect(toldFor(0)).toEqual(facts.slice(0, 1));
});
