import type { QuerySubject } from '@barksim/wire';
import { expect, it } from 'vitest';
import { chooseStatements } from '../src/story/services/choose-statements.ts';
import type { StatementFact } from '../src/story/services/facts.ts';

const session = { client: 'app', transaction: 1 };

function factOf(sql: string, eventIndex: number): StatementFact {
  const table = /from (\w+)/.exec(sql)?.[1];
  const read = { action: 'read', known: [], assigned: [], given: [], isUnconditional: false } as const;
  return {
    kind: 'statement',
    node: 'db',
    at: { eventIndex, atMicros: eventIndex, order: eventIndex },
    step: {
      type: 'statement',
      session,
      batch: { id: '', sql },
      result: '(balance 100)',
      accesses: table === undefined ? [] : [{ ...read, table }],
      isFailed: false,
      hasEffect: true,
      tookMicros: 0,
    },
  };
}

it('tells a repeated read once, and reads of different rows although their results are equal', () => {
  const reads = [1, 1, 2].map((id) => `select balance from account where id = ${id}`);
  const facts = ['begin', ...Array<string>(12).fill('select * from cart'), ...reads, 'commit'].map(factOf);
  const query: QuerySubject = { type: 'query', names: ['account'] };
  const { told } = chooseStatements(facts, { of: () => 0 }, { about: [query] });
  expect([...told.keys()]).toEqual([facts[0], ...facts.slice(-3)]);
});
