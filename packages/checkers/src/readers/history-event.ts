import type { OperationId } from '../history/operation.ts';

export const EVENT_TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** One line of a recorded history: the call or the completion of an operation. */
export interface HistoryEvent {
  /** Line of the file, from 1. */
  readonly line: number;
  /** A client, which runs one operation at a time. */
  readonly process: number | string;
  readonly type: EventType;
  /** Name of the operation. Empty if the event has none. */
  readonly f: string;
  readonly key: string | number | undefined;
  readonly value: unknown;
}

/** A call and its completion. */
export interface ParsedOperation {
  readonly id: OperationId;
  readonly process: number | string;
  readonly f: string;
  readonly key: string | number | undefined;
  /** Value of the call. Undefined if the call was not recorded. */
  readonly argument: unknown;
  /** Value of the completion. Undefined if it was not recorded. */
  readonly result: unknown;
  /** `open` if the completion was not recorded. Like `info`, this means that the outcome is unknown. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'open';
  readonly invokedOrder: number;
  /** Infinity unless the outcome is `ok` or `fail`. */
  readonly returnedOrder: number;
  /** Line of the call, or of the completion if the call was not recorded. */
  readonly line: number;
}

export interface ReadHistory {
  /** Sorted by invocation. */
  readonly operations: readonly ParsedOperation[];
  /** Lines that were ignored, and assumptions. */
  readonly notes: readonly string[];
}
