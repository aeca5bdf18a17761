import type { OperationId } from '../history/operation.ts';

export const EVENT_TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** One line of a recorded history: the call or the completion of an operation. */
export interface HistoryEvent {
  /** The 1-based line number. */
  readonly line: number;
  /** Identifies the client. Each client runs one operation at a time. */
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
  /** The value from the call event. Undefined if the call wasn't recorded. */
  readonly argument: unknown;
  /** The value from the completion event. Undefined if the completion wasn't recorded. */
  readonly result: unknown;
  /** `open` if the completion was not recorded. Like `info`, this means that the outcome is unknown. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'open';
  readonly invokedOrder: number;
  /** Position of the completion in the history. Infinity unless the outcome is `ok` or `fail`. */
  readonly returnedOrder: number;
  /** Line of the call, or of the completion if the call was not recorded. */
  readonly line: number;
}

export interface ReadHistory {
  /** The parsed operations, sorted by invocation. */
  readonly operations: readonly ParsedOperation[];
  /** Notes on ignored lines and on assumptions made about the file. */
  readonly notes: readonly string[];
}
