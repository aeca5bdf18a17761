/** Runs a Jepsen-style check on each key separately. */
import { describeValue } from '../history/describe-operation.ts';
import type { BankOptions } from '../jepsen/bank-check.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { operationEntries, type Judgment } from './check-report.ts';
import { JEPSEN_MODELS, type JepsenModel } from './history-model.ts';

const WORST_FIRST = ['violation', 'unknown', 'ok'];

/** Runs a Jepsen-style check on each key and returns the worst result. */
export function judgeByJepsen(parsed: readonly ParsedOperation[], model: JepsenModel, options: BankOptions): Judgment {
  const keys = Map.groupBy(parsed, ({ key }) => key);
  if (keys.size === 0) keys.set(undefined, []);
  const outcomes = [...keys].map(([key, operations]): Judgment => {
    const { problems = [], undecided, details = {} } = JEPSEN_MODELS[model](operations, options);
    const explanation = undecided ?? problems.map((problem) => problem.explanation).join(' ');
    const prefix = key === undefined || explanation === '' ? '' : `Key ${describeValue(key)}: `;
    const witness = operations.filter(({ id }) => problems[0]?.operations.includes(id));
    const verdict = problems.length === 0 ? 'ok' : 'violation';
    return {
      verdict: undecided === undefined ? verdict : 'unknown',
      witness: operationEntries(witness.map((each) => ({ ...each, client: each.process, value: each.argument }))),
      explanation: prefix + explanation,
      // JSON can't represent bigints.
      details: Object.fromEntries(
        Object.entries(details).map(([name, value]) => [name, typeof value === 'bigint' ? String(value) : value]),
      ),
    };
  });
  return outcomes.toSorted((left, right) => WORST_FIRST.indexOf(left.verdict) - WORST_FIRST.indexOf(right.verdict))[0]!;
}
