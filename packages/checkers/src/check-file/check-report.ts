import { describeOperation } from '../history/describe-operation.ts';
import type { Operation, OperationId } from '../history/operation.ts';

export interface WitnessEntry {
  readonly id: OperationId;
  /** Description of the operation or transaction. */
  readonly text: string;
}

export interface ModelRow {
  readonly model: string;
  readonly holds: 'yes' | 'no' | 'unknown';
  /** If the model doesn't hold, the operations or transactions that prove it. */
  readonly witness?: readonly WitnessEntry[];
  /** Why the model doesn't hold, or why the check was inconclusive. */
  readonly explanation?: string;
}

/** The result of checking a history file. Plain data that can be printed as JSON. */
export interface CheckReport {
  readonly file: string;
  readonly model: string;
  readonly format: string;
  /** Number of operations or transactions in the file. */
  readonly operations: number;
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** The operations or transactions that prove the violation. Empty if there is no violation. */
  readonly witness: readonly WitnessEntry[];
  /** Reason for the verdict. Empty for `ok`. */
  readonly explanation: string;
  readonly steps: number;
  readonly wallMillis: number;
  /** Notes on ignored lines and on assumptions made about the file. */
  readonly notes: readonly string[];
  /** Names of all anomalies in a transactional history. */
  readonly anomalies?: readonly string[];
  /** The result for each consistency model or isolation level. */
  readonly models?: readonly ModelRow[];
  /** Statistics and other details specific to the check. */
  readonly details?: Readonly<Record<string, unknown>>;
}

/** The part of the report that comes from the check rather than from the file. */
export type Judgment = Pick<CheckReport, 'verdict'> & Partial<CheckReport>;

export function operationEntries(operations: readonly Operation[]): WitnessEntry[] {
  return operations.map((operation) => ({ id: operation.id, text: describeOperation(operation) }));
}
