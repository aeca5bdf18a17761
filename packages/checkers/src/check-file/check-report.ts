import { describeOperation } from '../history/describe-operation.ts';
import type { Operation, OperationId } from '../history/operation.ts';
import { describeTransaction, type Transaction } from '../transactions/transaction.ts';

export interface WitnessEntry {
  readonly id: OperationId;
  /** Description of the operation or transaction. */
  readonly text: string;
}

export interface ModelRow {
  readonly model: string;
  readonly holds: 'yes' | 'no' | 'unknown';
  /** For `no`: operations or transactions that prove it. */
  readonly witness?: readonly WitnessEntry[];
  /** For `no` and `unknown`. */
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
  /** Operations or transactions that prove the violation. Otherwise empty. */
  readonly witness: readonly WitnessEntry[];
  /** Reason for the verdict. Empty for `ok`. */
  readonly explanation: string;
  readonly steps: number;
  readonly wallMillis: number;
  /** Lines that were ignored, and assumptions about the file. */
  readonly notes: readonly string[];
  /** Names of all anomalies in a transactional history. */
  readonly anomalies?: readonly string[];
  /** Consistency models or isolation levels. */
  readonly models?: readonly ModelRow[];
  /** Statistics of Jepsen's checks. */
  readonly details?: Readonly<Record<string, unknown>>;
}

/** The part of the report that does not describe the file. */
export type Judgment = Pick<CheckReport, 'verdict' | 'witness' | 'explanation' | 'notes'> & Partial<CheckReport>;

export function operationEntries(operations: readonly Operation[]): WitnessEntry[] {
  return operations.map((operation) => ({ id: operation.id, text: describeOperation(operation) }));
}

export function transactionEntries(transactions: readonly Transaction[]): WitnessEntry[] {
  return transactions.map((transaction) => ({ id: transaction.id, text: describeTransaction(transaction) }));
}
