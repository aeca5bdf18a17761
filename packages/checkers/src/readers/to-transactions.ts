/**
 * Converts parsed operations to transactions. A committed transaction's steps come from its completion event, because
 * that includes the results.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import { nameOf, type Anomaly, type Transaction, type TransactionStep } from '../transactions/transaction.ts';
import type { ParsedOperation } from './history-event.ts';

const OUTCOMES = { ok: 'committed', fail: 'aborted', info: 'unknown', open: 'unknown' } as const;
const STEPS: ReadonlyMap<string, TransactionStep['f']> = new Map([
  ['r', 'r'],
  ['read', 'r'],
  ['w', 'w'],
  ['write', 'w'],
  ['append', 'append'],
]);

export function toTransactions(parsed: readonly ParsedOperation[]): Transaction[] {
  return parsed.map(({ id, process, outcome, argument, result, invokedOrder, returnedOrder, line }) => {
    const isCommitted = outcome === 'ok';
    const steps = (isCommitted ? result : argument) ?? argument ?? result ?? [];
    if (!Array.isArray(steps)) {
      const expected = 'a list of steps such as [[:r :x nil] [:append :y 1]]';
      throw new MalformedHistory(line, `the transaction's value is ${describeValue(steps)}`, expected);
    }
    return {
      id,
      session: process,
      outcome: OUTCOMES[outcome],
      steps: steps.map((step) => readStep(step, isCommitted, line)),
      invokedOrder,
      returnedOrder: isCommitted ? returnedOrder : Infinity,
      line,
    };
  });
}

/** Returns an anomaly for the first committed transaction whose reply and request have different steps. */
export function findMalformedReply(parsed: readonly ParsedOperation[]): Anomaly | undefined {
  const outline = (steps: readonly unknown[], line: number): string =>
    canonicalText(steps.map((step) => readStep(step, false, line)));
  const wrong = parsed.find(
    ({ outcome, argument, result, line }) =>
      outcome === 'ok' &&
      Array.isArray(argument) &&
      Array.isArray(result) &&
      outline(argument, line) !== outline(result, line),
  );
  if (wrong === undefined) return undefined;
  const transactions = toTransactions([wrong]);
  const steps = `asked for ${describeValue(wrong.argument)}, but got ${describeValue(wrong.result)}`;
  return {
    name: 'malformed-reply',
    transactions,
    explanation: `malformed-reply: ${nameOf(transactions[0]!)} ${steps}.`,
  };
}

function readStep(step: unknown, isCommitted: boolean, line: number): TransactionStep {
  const f = Array.isArray(step) ? STEPS.get(String(step[0]).replace(/^:/, '')) : undefined;
  if (f === undefined || !Array.isArray(step)) {
    const expected = '[:r key value], [:w key value] or [:append key value]';
    throw new MalformedHistory(line, `invalid step ${describeValue(step)}`, expected);
  }
  return { f, key: step[1], value: f === 'r' && !isCommitted ? undefined : (step[2] ?? null) };
}
