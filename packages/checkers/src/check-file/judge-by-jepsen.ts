/** Runs a Jepsen-style check on each key separately. */
import { describeValue } from '../history/describe-operation.ts';
import { groupBy } from '../history/group-by.ts';
import type { BankOptions } from '../jepsen/bank-check.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { operationEntries, type Judgment } from './check-report.ts';
import { JEPSEN_MODELS, type JepsenModel } from './history-model.ts';

const WORST_FIRST = ['violation', 'unknown', 'ok'];

/** Runs a Jepsen-style check on each key and returns the worst result. */
export function judgeByJepsen(parsed: readonly ParsedOperation[], model: JepsenModel, options: BankOptions): Judgment {
  const keys = groupBy(parsed, ({ key }) => key);
  if (keys.size === 0) keys.set(undefined, []);
  const outcomes = [...keys].map(([key, operations]): Judgment => {
    const { verdict, explanations, witness, details } = JEPSEN_MODELS[model](operations, options);
    const prefix = key === undefined || explanations.length === 0 ? '' : `Key ${describeValue(key)}: `;
    return {
      verdict,
      witness: operationEntries(
        operations
          .filter(({ id }) => witness.includes(id))
          .map((record) => ({ ...record, client: record.process, value: record.argument, result: record.result })),
      ),
      explanation: `${prefix}${explanations.join(' ')}`,
      // JSON can't represent bigints.
      details: Object.fromEntries(
        Object.entries(details).map(([name, value]) => [name, typeof value === 'bigint' ? String(value) : value]),
      ),
      notes: [],
    };
  });
  return outcomes.toSorted((left, right) => WORST_FIRST.indexOf(left.verdict) - WORST_FIRST.indexOf(right.verdict))[0]!;
}
