/** The messages between `LineDebugger` and its thread. */
import type { MessagePort } from 'node:worker_threads';
import type { ReportedViolation, TimelineOptions } from '@barksim/sim-core';
import type { LineStop } from '../cursor/debug-cursor.ts';
import type { LineProgress, MoveResult } from './line-types.ts';

/** The debugger's position. `stop` is the index of an executed statement, or undefined at the end of the event. */
export interface Position {
  readonly event: number;
  readonly stop: number | undefined;
}

export interface Arrival extends MoveResult {
  readonly stop?: LineStop;
}

export interface LineRequest {
  /** A sequence number, starting at 1. */
  readonly id: number;
  /** The name of a `LineAnswers` method, or `close`. */
  readonly name: string;
  readonly operands: readonly unknown[];
}

export type LineReply =
  | { readonly progress: LineProgress }
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly problem: string };

/** Indexes into `ThreadData.signals`. */
export const SIGNAL = {
  /** The id of the last request that was sent. The thread waits for it to change. */
  sent: 0,
  /** Requests up to this id are canceled. */
  canceled: 1,
} as const;

/** The run that a thread executes. */
export interface ThreadRun {
  readonly catalogUrl: string;
  readonly scenario: string;
  readonly seed: string;
  readonly options: TimelineOptions;
}

export interface TracingData extends ThreadRun {
  readonly violation: ReportedViolation;
  /** How many events to keep running after a missed deadline. */
  readonly laterEvents: number;
  readonly tracedEvents: ReadonlySet<number>;
}

export interface ThreadData extends ThreadRun {
  /** The run's fingerprint on the main thread, which the worker's replay must match. */
  readonly fingerprint: string;
  readonly port: MessagePort;
  readonly signals: Int32Array;
}
