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
  /** All problems, worst first. */
  readonly problems?: readonly JepsenProblem[];
  /** If the check couldn't reach a verdict, the reason. */
  readonly undecided?: string;
  /** Statistics for the report. */
  readonly details?: Readonly<Record<string, unknown>>;
}

/** Whether the operation is a read with a known result. Jepsen records nil if the result is unknown. */
export function isCompletedRead({ f, outcome, result }: ParsedOperation): boolean {
  return f === 'read' && outcome === 'ok' && result !== null && result !== undefined;
}

export function elementsOf(read: ParsedOperation): readonly unknown[] {
  const { result } = read;
  if (Array.isArray(result) || result instanceof Set) return [...result];
  throw malformedOperation(read, `returned ${describeValue(result)}`, 'a list or set of elements');
}
