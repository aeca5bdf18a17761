import { describeSessionFact, type SessionFact } from '@barksim/wire';
import { expect, it } from 'vitest';
import { gistOfSession } from '../src/model/plain-narrator.ts';
import { inWords } from '../src/model/run-event.ts';
import { transactionsNamedBy, transactionsOf } from '../src/model/trace-facts.ts';
import { chooseSentences } from '../src/story/choose-sentences.ts';

const sessionOf = (transaction: number) => ({ client: 'app', transaction });
const transaction = (number: number, ...statements: string[]): SessionFact[] =>
  ['begin', ...statements, 'commit'].map((sql) => ({
    type: 'statement',
    session: sessionOf(number),
    batch: { id: '', sql },
    result: '',
    accesses: [],
    isFailed: false,
    hasEffect: true,
    tookMicros: 0,
  }));
const polls = (first: number): SessionFact[] => [0, 1, 2, 3, 4].flatMap((n) => transaction(first + n, 'select job'));
const told = (facts: readonly SessionFact[]): string[] => facts.map((fact) => describeSessionFact(fact));

/** `named` has the numbers of the transactions that the violation is about. */
function storyOf(violation: string, named: readonly number[], facts: readonly SessionFact[]): string[] {
  const sentences = facts.map((fact, n) => ({
    text: describeSessionFact(fact),
    gist: gistOfSession(fact),
    transactions: transactionsOf(fact),
    importance: 2 as const,
    eventIndex: n,
    atMicros: n,
    node: 'db',
  }));
  const transactions = transactionsNamedBy({ about: named.map((each) => ({ type: 'session', ...sessionOf(each) })) });
  const explained = { violation, transactions, nodeNames: ['db', 'app'], evidence: undefined, isDeadline: false };
  return chooseSentences(sentences, explained).map(inWords);
}

it('tells the transactions that a violation is about whole, and no others', () => {
  const [first, second] = [transaction(1, 'select a', 'update b'), transaction(2, 'select b', 'update a')];
  expect(storyOf('a race', [2, 1], [...first, ...second, ...polls(3)])).toEqual(told([...first, ...second]));
});

it('tells an earlier transaction with the same value', () => {
  const [first, second] = [transaction(1, "insert 'id7'"), transaction(9, "insert 'id7'")];
  expect(storyOf("(cart 'id7')", [9], [...first, ...polls(2), ...second])).toEqual(told([...first, ...second]));
});

it('tells the last transaction and its blocker, if the violation names none', () => {
  const blocker = transaction(1, 'update a');
  const batch = { id: '', sql: 'update a' };
  const waiter: SessionFact = { type: 'lock-wait', session: sessionOf(9), batch, holders: [sessionOf(1)] };
  expect(storyOf('too slow', [], [...blocker, ...polls(2), waiter])).toEqual(told([...blocker, waiter]));
});

it('tells the start and the end of a long transaction, and counts the rest', () => {
  const facts = transaction(1, ...Array.from({ length: 28 }, (_, n) => `insert ${n}`));
  const long = told(facts);
  expect(storyOf('wrong', [1], facts)).toEqual([
    `${long[0]} [18 of its statements are left out]`,
    ...long.slice(1, 6),
    ...long.slice(-6),
  ]);
});
