/**
 * Captures of real clusters. A capture has the order and the time of each node's events, and what the host returned
 * to its handlers. It does not have the contents of messages, timers and disks: a replay computes them again.
 */
import type { NodeId, Typed } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';

export const CAPTURE_FORMAT = 'barksim-capture/1';

/** Describes one boot of one node. */
export interface CaptureHeader {
  readonly format: typeof CAPTURE_FORMAT;
  readonly scenario: string;
  readonly settings?: unknown;
  readonly bug?: string | undefined;
  readonly nodes: readonly string[];
  readonly node: string;
  /** Counted from 1. */
  readonly boot: number;
  /** Grows with every change of a log or a cell. Shows whether the last write of the previous boot took effect. */
  readonly diskPosition: number;
}

/** Identifies a message or a timer among all those of the node that created it. */
export type Tag = string;

export type EventCause =
  | readonly [kind: 'boot']
  | readonly [kind: 'input', timer: Typed]
  | readonly [kind: 'tag', creator: NodeId, tag: Tag];

export type CallKind = 'send' | 'timer' | 'reset' | 'random' | 'free-space' | 'write';

/**
 * A call of the host. `value` is its result, the hash of a message, or the disk position before a write. `effect` refers
 * to the event that a message or a timer causes.
 */
export type HostCall<Effect> = readonly [kind: CallKind, subject: string, value: number, effect?: Effect];

/** An event is followed by its calls, and by `end` unless the process died in the handler. */
export type CaptureEntry =
  | readonly [kind: 'event', timeOfDay: Micros, monotonic: Micros, wall: Micros, cause: EventCause]
  | HostCall<Tag>
  | readonly [kind: 'end'];

export interface CapturedBoot {
  readonly header: CaptureHeader;
  readonly entries: readonly CaptureEntry[];
}

/** Work that a node gets from outside the cluster, as a call of `onTimer`. It is lost if the node is down. */
export interface NodeInput {
  readonly node: string;
  readonly atMicros: Micros;
  readonly timer: Typed;
}

/** A captured event in virtual time. */
export interface ScheduledEvent {
  readonly atMicros: Micros;
  /** The clocks of the node. */
  readonly monotonic: Micros;
  readonly wall: Micros;
  /** The effect of a call is the time at which its message arrives or its timer fires, if it ever does. */
  readonly calls: readonly HostCall<Micros>[];
  /** The process died in the handler, after these calls. */
  readonly isCut?: boolean;
}

/** The events of each node, in order. */
export type Schedule = readonly (readonly ScheduledEvent[])[];
