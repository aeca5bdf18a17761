import { expect, it } from 'vitest';
import { inWords } from '../src/model/run-event.ts';
import { chooseSentences } from '../src/story/choose-sentences.ts';

const transaction = (number: number, ...statements: string[]): string[] =>
  ['begin', ...statements, 'commit'].map((statement) => `db: transaction ${number} of app: ${statement}`);
const polls = (first: number): string[] => [0, 1, 2, 3, 4].flatMap((n) => transaction(first + n, 'select job'));

function storyOf(violation: string, texts: readonly string[]): string[] {
  const sentences = texts.map((text, n) => ({ text, importance: 2 as const, eventIndex: n, atMicros: n, node: 'db' }));
  const explained = { violation, nodeNames: ['db', 'app'], evidence: undefined, isDeadline: false };
  return chooseSentences(sentences, explained).map(inWords);
}

it('tells the transactions that a violation names whole, and no others', () => {
  const [first, second] = [transaction(1, 'select a', 'update b'), transaction(2, 'select b', 'update a')];
  const violation = 'after transaction 2 of app commits; it overlaps with transaction 1 of app';
  expect(storyOf(violation, [...first, ...second, ...polls(3)])).toEqual([...first, ...second]);
});

it('tells an earlier transaction with the same value', () => {
  const [first, second] = [transaction(1, "insert 'id7'"), transaction(9, "insert 'id7'")];
  const violation = "(cart 'id7') after transaction 9 of app commits";
  expect(storyOf(violation, [...first, ...polls(2), ...second])).toEqual([...first, ...second]);
});

it('tells the last transaction and its blocker, if the violation names none', () => {
  const blocker = transaction(1, 'update a');
  const waiter = ['db: transaction 9 of app waits for a lock of transaction 1 of app: update a'];
  expect(storyOf('too slow', [...blocker, ...polls(2), ...waiter])).toEqual([...blocker, ...waiter]);
});

it('tells the start and the end of a long transaction, and counts the rest', () => {
  const long = transaction(1, ...Array.from({ length: 28 }, (_, n) => `insert ${n}`));
  const middle = `${long[6]} [17 more until #23]`;
  expect(storyOf('transaction 1 of app', long)).toEqual([...long.slice(0, 6), middle, ...long.slice(-6)]);
});
