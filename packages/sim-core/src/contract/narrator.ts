/**
 * Narrators describe a run in words, for failure reports, HTML pages and `--notes`. They are optional, and are never
 * called while fuzzing.
 *
 * Without a narrator, a report shows what the nodes logged with `note()`, client operations and state changes.
 */
import type { DurableView } from '../disk/durable-image.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';

/** Describes a node's behavior in plain language. Use the same node names as the trace. */
export interface Narrator<State = any, Message = any> {
  /** Describes an event that a node handled. Return one sentence for each notable thing that happened. */
  event?(event: NarratedEvent<State>): readonly Sentence[];
  /** Returns a short label for a message, such as `vote request for term 2`. */
  message?(message: Message): string;
  /** Whether the message is routine, like a heartbeat, so that losing it is not worth mentioning. */
  isRoutine?(message: Message): boolean;
  /**
   * Describes a message that carries only part of a socket write, such as a TCP segment. Set `isSuspicious` to make
   * failure reports always show it.
   */
  piece?(message: Message): { readonly text: string; readonly isSuspicious: boolean } | undefined;
  /** Describes an operation that the node recorded, such as `put key 1 7`. */
  operation?(operation: any, nodeNames: readonly string[]): string;
  /** Describes the result of a successful operation. */
  result?(result: any): string;
  /** Summarizes a node's state in a few words, such as `leader of term 2`. */
  node?(state: State, nodeNames: readonly string[]): string;
  /** Returns whether the node is a leader or a candidate, if the protocol has leaders. Shown in diagrams. */
  role?(state: State): 'leader' | 'candidate' | undefined;
  /** Returns the node's copy of a replicated log, for the HTML page. Also called for nodes that are down. */
  replica?(state: State, disk: DurableView, nodeNames: readonly string[]): Replica | undefined;
  /** Lists the node's versioned items, such as file chunks, for the HTML report. Return undefined to omit the node. */
  holdings?(state: State, holder: Holder): readonly HeldItem[] | undefined;
}

export interface Holder {
  readonly node: string;
  /** The node's monotonic clock reading, or undefined while the node is down. */
  readonly clockMicros: Micros | undefined;
  /** All node names, indexed by node id. */
  readonly nodeNames: readonly string[];
}

/** A node's copy or record of a versioned item, such as a file chunk. Must be plain JSON. */
export interface HeldItem {
  /** The item's name, such as `chunk 3`. It must be the same on all nodes. */
  readonly item: string;
  readonly version: number;
  /** The name of the node that, according to this node, holds a valid lease on the item. */
  readonly leaseHolder?: string;
  readonly isCorrupt?: boolean;
  /** A short extra label, such as `512 B`. */
  readonly detail?: string;
}

/** A node's state in a protocol with terms and a replicated log. Must be plain JSON. */
export interface Replica {
  /** The node's role, such as `follower`. */
  readonly role: string;
  readonly term: number;
  /** The name of the candidate that this node voted for, or null if it has not voted. Omitted if unknown. */
  readonly vote?: string | null;
  /** The term and vote that would survive a power loss. Omitted if unknown. */
  readonly stored?: { readonly term: number; readonly vote: string | null };
  readonly log?: ReplicaLog;
}

export interface ReplicaLog {
  /** The log index at which `spans` starts. Earlier entries are in the snapshot or unknown. */
  readonly firstIndex: number;
  /** Ranges of consecutive entries with the same term. The term is null for missing entries. */
  readonly spans: readonly (readonly [term: number | null, lastIndex: number])[];
  readonly commitIndex: number;
  /** The last index that the snapshot covers. */
  readonly snapshotIndex?: number;
  /** The last index that would survive a power loss. Omitted if unknown. */
  readonly storedIndex?: number;
}

export interface NarratedEvent<State = any> {
  /** The event itself, such as a message or a timer. */
  readonly header: TraceLine;
  /** The event's trace lines: messages sent, notes, operations and so on. */
  readonly lines: readonly TraceLine[];
  readonly node: string;
  /** Whether the node booted in this event. If so, `before` is its state before the crash. */
  readonly hasBooted: boolean;
  readonly before: State;
  readonly after: State;
  /** All node names, indexed by node id. */
  readonly nodeNames: readonly string[];
  /** Returns another node's state at this event, for comparison with what this node believes. */
  stateOf(node: string): any;
  /** Returns a node's monotonic clock reading at this event, or undefined if the node is down. */
  clockMicrosOf(node: string): Micros | undefined;
  /** Scratch space for remembering earlier events. It starts empty and is shared by all narrators in the run. */
  readonly memory: Map<any, any>;
}

export interface Sentence {
  /** The sentence, starting with the node's name and without a final period: `n3 votes for n1 in term 2`. */
  readonly text: string;
  /**
   * How much the sentence matters:
   *
   * - 3: a turning point, such as an election. `--notes` prints these.
   * - 2: explains a turning point.
   * - 1: routine.
   * - 0: omitted from reports, unless the event also includes a restart, a `note()`, an operation or the violation.
   */
  readonly importance: 0 | 1 | 2 | 3;
}
