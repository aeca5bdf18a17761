/**
 * Parses transactions that are grouped by session and have no timestamps. A read of null means the initial value. So
 * does a read of 0, a register's default, unless a transaction writes 0 to that key.
 */
import { describeValue } from '../history/describe-operation.ts';
import { exactNumber } from '../history/exact-number.ts';
import { MalformedHistory, quote } from '../history/malformed-history.ts';
import type { Transaction, TransactionStep } from '../transactions/transaction.ts';

/**
 * Reads `{"sessions": [[{"committed": true, "ops": [["w", "x", 1], ["r", "y", null]]}]]}` or dbcop's JSON format.
 * dbcop calls the fields `data` and `events`, and writes a step as `{"Write": {"variable": 0, "version": 1}}`.
 */
export function readSessions(value: unknown): Transaction[] {
  const { sessions, data = sessions } = Array.isArray(value) ? { sessions: value } : fieldsOf(value);
  if (!Array.isArray(data))
    throw new MalformedHistory(0, 'there are no sessions', '{"sessions": [[{"committed": true, "ops": [...]}]]}');
  const transactions: Transaction[] = [];
  for (const [session, members] of data.entries()) {
    if (!Array.isArray(members))
      throw new MalformedHistory(0, `session ${session + 1} is not a list`, 'a list of transactions');
    for (const [place, member] of members.entries()) {
      const where = `transaction ${place + 1} of session ${session + 1}`;
      const { committed = true, ops, events = ops } = fieldsOf(member);
      if (typeof committed !== 'boolean')
        throw new MalformedHistory(0, `committed is ${describeValue(committed)} in ${where}`, 'true or false');
      if (!Array.isArray(events))
        throw new MalformedHistory(0, `${where} has no ops`, '{"committed": true, "ops": [["w", "x", 1]]}');
      const steps = events.map((step) => readStep(step, where));
      transactions.push(transactionOf(transactions.length, session, committed, steps));
    }
  }
  return withInitialZeros(transactions);
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {};
}

function readStep(step: unknown, where: string): TransactionStep {
  const { Read: read, Write: write } = fieldsOf(step);
  const { variable, version = null } = fieldsOf(read ?? write);
  const [f, key, value = null] = Array.isArray(step) ? step : [read === undefined ? 'w' : 'r', variable, version];
  const isValid = (f === 'r' || f === 'w') && key !== undefined && (f === 'r' || value !== null);
  if (isValid) return { f, key, value };
  const expected = '["r", key, value] or ["w", key, value]';
  throw new MalformedHistory(0, `${where} has the invalid step ${describeValue(step)}`, expected);
}

const LINE = /^(?:\[[^\]]*\]!?\s*)+$/;
const TRANSACTION = /\[([^\]]*)\](!?)/g;
const STEP = /^(\w+)(:=|==)(\d+|\?)$/;

/**
 * Reads dbcop's text notation: `[x:=1 y==2] [z==?]!`. `:=` writes, `==` reads, `?` is the initial value, and `!` marks
 * an aborted transaction. A line of dashes starts the next session.
 */
export function readSessionsText(text: string): Transaction[] {
  const transactions: Transaction[] = [];
  let session = 0;
  for (const [index, written] of text.split('\n').entries()) {
    const line = index + 1;
    const content = written.replace(/\/\/.*$/, '').trim();
    if (/^-+$/.test(content)) session += 1;
    else if (content !== '' && !LINE.test(content))
      throw new MalformedHistory(line, quote(content), 'transactions such as [x:=1 y==2], or --- between sessions');
    for (const [, steps = '', mark] of content.matchAll(TRANSACTION)) {
      const words = steps.split(/\s+/).filter((step) => step !== '');
      const read = words.map((step) => readTextStep(step, line));
      transactions.push({ ...transactionOf(transactions.length, session, mark !== '!', read), line });
    }
  }
  return withInitialZeros(transactions);
}

function readTextStep(written: string, line: number): TransactionStep {
  const [, key, sign, value] = STEP.exec(written) ?? [];
  if (value === undefined || (value === '?' && sign === ':='))
    throw new MalformedHistory(line, `invalid step ${quote(written)}`, 'x:=1, x==1 or x==?');
  return { f: sign === ':=' ? 'w' : 'r', key, value: value === '?' ? null : exactNumber(value) };
}

function transactionOf(id: number, session: number, isCommitted: boolean, steps: TransactionStep[]): Transaction {
  const outcome = isCommitted ? 'committed' : 'aborted';
  return { id, session, outcome, steps, invokedOrder: -Infinity, returnedOrder: Infinity };
}

function withInitialZeros(transactions: readonly Transaction[]): Transaction[] {
  const writes = transactions.flatMap(({ steps }) => steps.filter(({ f }) => f === 'w'));
  const keysWithZero = new Set(writes.filter(({ value }) => value === 0).map(({ key }) => key));
  const withoutZero = (step: TransactionStep): TransactionStep =>
    step.f === 'r' && step.value === 0 && !keysWithZero.has(step.key) ? { ...step, value: null } : step;
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.map(withoutZero) }));
}
