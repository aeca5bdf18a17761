/**
 * The capture format for real clusters. A capture records the order and timing of each node's events, and the values
 * that the host returned to its handlers. Message, timer and disk contents are omitted because a replay recomputes
 * them.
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
  /** The boot number, starting at 1. */
  readonly boot: number;
  /**
   * The value at boot of a counter that grows with every disk write. If it equals the value recorded just before the
   * previous boot's last write, that write never took effect.
   */
  readonly diskPosition: number;
}

/** Identifies a message or timer. Tags are unique per node. */
export type Tag = string;

export type EventCause =
  | readonly [kind: 'boot']
  | readonly [kind: 'input', timer: Typed]
  | readonly [kind: 'tag', creator: NodeId, tag: Tag];

export type CallKind = 'send' | 'timer' | 'reset' | 'random' | 'free-space' | 'write';

/**
 * A handler's call to the host. `value` is the message's hash for a send, the disk's write counter (`diskPosition`)
 * just before a write, and otherwise the return value. For a send or a timer, `effect` identifies the event that it
 * later causes.
 */
export type HostCall<Effect> = readonly [kind: CallKind, subject: string, value: number, effect?: Effect];

/** One record in a capture. Each event is followed by its handler's host calls, then `end` unless the process died. */
export type CaptureEntry =
  | readonly [kind: 'event', timeOfDay: Micros, monotonic: Micros, wall: Micros, cause: EventCause]
  | HostCall<Tag>
  | readonly [kind: 'end'];

export interface CapturedBoot {
  readonly header: CaptureHeader;
  readonly entries: readonly CaptureEntry[];
}

/** A request from outside the cluster, delivered to a node through `onTimer`. It is lost if the node is down. */
export interface NodeInput {
  readonly node: string;
  readonly atMicros: Micros;
  readonly timer: Typed;
}

/** An event recorded on a real cluster, with the virtual time at which to replay it. */
export interface ScheduledEvent {
  readonly atMicros: Micros;
  /** The node's clock readings during the event. */
  readonly monotonic: Micros;
  readonly wall: Micros;
  /** The handler's host calls. Each `effect` field holds the time when the message arrives or the timer fires. */
  readonly calls: readonly HostCall<Micros>[];
  /** Whether the process died in the handler after making these calls. */
  readonly isCut?: boolean;
}

/** Each node's events in order, indexed by node id. */
export type Schedule = readonly (readonly ScheduledEvent[])[];
