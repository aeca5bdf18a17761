/** Types and functions shared by the Jepsen-style checks. */
import { describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import type { OperationId } from '../history/operation.ts';
import type { ParsedOperation } from '../readers/history-event.ts';

export interface JepsenProblem {
  readonly explanation: string;
  /** IDs of the operations that demonstrate the problem. */
  readonly operations: readonly OperationId[];
}

export interface JepsenVerdict {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** All problems, worst first. If the verdict is `unknown`, this holds the reason instead. */
  readonly explanations: readonly string[];
  /** Operations that prove the first problem. */
  readonly witness: readonly OperationId[];
  /** Statistics for the report. */
  readonly details: Readonly<Record<string, unknown>>;
}

export function verdictOf(
  problems: readonly JepsenProblem[],
  details: Readonly<Record<string, unknown>>,
): JepsenVerdict {
  return {
    verdict: problems.length === 0 ? 'ok' : 'violation',
    explanations: problems.map(({ explanation }) => explanation),
    witness: [...new Set(problems[0]?.operations ?? [])],
    details,
  };
}

export function undecided(reason: string, details: Readonly<Record<string, unknown>> = {}): JepsenVerdict {
  return { verdict: 'unknown', explanations: [reason], witness: [], details };
}

/** Whether the operation is a read with a known result. Jepsen records nil if the result is unknown. */
export function isCompletedRead({ f, outcome, result }: ParsedOperation): boolean {
  return f === 'read' && outcome === 'ok' && result !== null && result !== undefined;
}

/** Returns the elements seen by a set read. */
export function elementsOf(read: ParsedOperation): readonly unknown[] {
  const { result } = read;
  if (Array.isArray(result) || result instanceof Set) return [...result];
  throw malformedOperation(read, `returned ${describeValue(result)}`, 'a list or set of elements');
}
