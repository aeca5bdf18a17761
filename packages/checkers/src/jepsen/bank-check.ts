/**
 * Jepsen's `bank` check (jepsen.tests.bank), in which clients transfer money between accounts. Every read must return a
 * balance for each account, and the total must never change. Negative balances are rejected by default.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { addExactly, isNumber, type ExactNumber } from '../history/exact-number.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { byReturn } from '../history/operation.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { isCompletedRead, type JepsenProblem, type JepsenVerdict } from './jepsen-verdict.ts';

export interface BankOptions {
  readonly allowsNegativeBalances?: boolean;
}

/** Checks every read against the accounts and total that the first successful read returned. */
export function checkBank(operations: readonly ParsedOperation[], options: BankOptions = {}): JepsenVerdict {
  const reads = operations.filter(isCompletedRead).sort(byReturn);
  const [first] = reads;
  if (first === undefined) return { undecided: 'no read of the balances succeeded' };
  const accounts = new Set(balancesOf(first).map(([account]) => account));
  const total = totalOf(balancesOf(first));
  const problems: JepsenProblem[] = [];
  for (const read of reads) {
    const problem = problemOf(balancesOf(read), accounts, total, options.allowsNegativeBalances === true);
    if (problem === undefined) continue;
    const explanation = `Operation ${read.id} of process ${read.process} read ${problem}.`;
    problems.push({ explanation, operations: [first.id, read.id] });
  }
  return { problems, details: { reads: reads.length, errors: problems.length, total } };
}

/** An account and its balance, which is undefined if the read didn't return one. */
type Balance = readonly [account: string, amount: number | bigint | undefined];

function balancesOf(read: ParsedOperation): Balance[] {
  const { result } = read;
  if (!(result instanceof Map))
    throw malformedOperation(read, `returned ${describeValue(result)}`, 'a map of accounts and balances');
  return [...result].map(([account, amount]): Balance => {
    if (amount !== null && !isNumber(amount))
      throw malformedOperation(read, `returned the balance ${describeValue(amount)}`, 'a number');
    return [canonicalText(account), amount ?? undefined];
  });
}

function totalOf(balances: readonly Balance[]): ExactNumber {
  return balances.reduce((sum: ExactNumber, [, amount = 0]) => addExactly(sum, amount), 0);
}

function problemOf(
  balances: readonly Balance[],
  accounts: ReadonlySet<string>,
  total: ExactNumber,
  allowsNegative: boolean,
): string | undefined {
  const unknown = balances.filter(([account]) => !accounts.has(account)).map(([account]) => account);
  if (unknown.length > 0) return `unknown accounts: ${unknown.join(', ')}`;
  const missing = balances.filter(([, amount]) => amount === undefined).map(([account]) => account);
  if (missing.length > 0) return `no balance for accounts ${missing.join(', ')}`;
  const sum = totalOf(balances);
  if (sum !== total) return `a total of ${sum} instead of ${total}`;
  const negative = balances.filter(([, amount]) => amount! < 0);
  if (negative.length === 0 || allowsNegative) return undefined;
  return `negative balances: ${negative.map(([account, amount]) => `account ${account} has ${amount}`).join(', ')}`;
}
