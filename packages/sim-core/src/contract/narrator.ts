/**
 * Narrators describe a run in words, for stories, pages and `--notes`. They are optional, and are never called while
 * fuzzing.
 *
 * Without a narrator, a story tells the notes of nodes, the operations of clients, and changes of the state.
 */
import type { DurableView } from '../disk/durable-image.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';

/** Describes the nodes of one kind. Texts name nodes as in the trace. */
export interface Narrator<State = any, Message = any> {
  /** Describes an event that a node handled, with a sentence for each fact. */
  event?(event: NarratedEvent<State>): readonly Sentence[];
  /** Names a message, such as `vote request of term 2`. */
  message?(message: Message): string;
  /** Whether the loss of a message does not matter, such as that of a heartbeat. */
  isRoutine?(message: Message): boolean;
  /** Describes a message that is only a piece of what its sender wrote. A suspicious cut matters in every story. */
  piece?(message: Message): { readonly text: string; readonly isSuspicious: boolean } | undefined;
  /** Describes an operation that the node recorded, such as `put key 1 7`. */
  operation?(operation: any, nodeNames: readonly string[]): string;
  /** Describes the result of a successful operation. */
  result?(result: any): string;
  /** Describes the state of a node in a few words, such as `leader of term 2`. */
  node?(state: State, nodeNames: readonly string[]): string;
  /** Returns whether the node leads others or wants to, if its protocol has leaders. Pictures of a run show it. */
  role?(state: State): 'leader' | 'candidate' | undefined;
  /** Returns the node's copy of a replicated log, which the page draws. Also called for a node that is down. */
  replica?(state: State, disk: DurableView, nodeNames: readonly string[]): Replica | undefined;
  /** Returns the versioned items that the node stores or manages, which the page draws. Undefined: it has no row. */
  holdings?(state: State, holder: Holder): readonly HeldItem[] | undefined;
}

export interface Holder {
  readonly node: string;
  /** Its monotonic clock. Undefined while the node is down. */
  readonly clockMicros: Micros | undefined;
  /** Indexed by node id. */
  readonly nodeNames: readonly string[];
}

/** A node's copy or record of an item with versions, such as a chunk of a file. Plain JSON. */
export interface HeldItem {
  /** The same on all nodes, such as `chunk 3`. */
  readonly item: string;
  readonly version: number;
  /** The name of the node that has a valid lease on the item, as this node believes. */
  readonly leaseHolder?: string;
  readonly isCorrupt?: boolean;
  /** A few characters, such as `512 B`. */
  readonly detail?: string;
}

/** A node of a protocol with terms and a replicated log. Plain JSON. */
export interface Replica {
  /** Such as `follower`. */
  readonly role: string;
  readonly term: number;
  /** The name of the node that has its vote, or null for none. Missing if it is unknown. */
  readonly vote?: string | null;
  /** The term and the vote that a power loss would leave. Missing if they are unknown. */
  readonly stored?: { readonly term: number; readonly vote: string | null };
  readonly log?: ReplicaLog;
}

export interface ReplicaLog {
  /** The index of the first entry of `spans`. Earlier entries are in the snapshot, or are unknown. */
  readonly firstIndex: number;
  /** Consecutive entries with the same term. The term of a missing entry is null. */
  readonly spans: readonly (readonly [term: number | null, lastIndex: number])[];
  readonly commitIndex: number;
  /** The last index that the snapshot covers. */
  readonly snapshotIndex?: number;
  /** The last index that a power loss would leave. Missing if it is unknown. */
  readonly storedIndex?: number;
}

export interface NarratedEvent<State = any> {
  /** The event itself, such as a message or a timer. */
  readonly header: TraceLine;
  /** Trace lines of the event: messages sent, notes, operations and so on. */
  readonly lines: readonly TraceLine[];
  readonly node: string;
  /** Whether the node booted. `before` is then its state before the crash. */
  readonly hasBooted: boolean;
  readonly before: State;
  readonly after: State;
  /** Indexed by node id. */
  readonly nodeNames: readonly string[];
  /** Returns the state of another node at that time, to compare it with what this node assumes. */
  stateOf(node: string): any;
  /** Returns the monotonic clock of a node at that time, or undefined if the node is down. */
  clockMicrosOf(node: string): Micros | undefined;
  /** For sentences that depend on earlier events. All narrators of the run share it. Empty at first. */
  readonly memory: Map<any, any>;
}

export interface Sentence {
  /** Starts with the name of the node, and ends without a period: `n3 votes for n1 in term 2`. */
  readonly text: string;
  /**
   * 3: a turning point, such as an election, which `--notes` prints. 2: explains one. 1: routine. 0: left out of
   * stories, unless the event also has a restart, a note, an operation or the violation.
   */
  readonly importance: 0 | 1 | 2 | 3;
}

/** The content of a sentence of barksim, as data. Stories choose, count and merge sentences by their gists. */
export interface Gist {
  /** Equal for sentences that are alike, such as `restart` or `handle vote`. */
  readonly kind: string;
  /** The nodes that it names, except for its own node at its start. */
  readonly nodes?: readonly string[];
  /** Its quotes from the run: messages, operations, values, and the texts of the scenario. */
  readonly texts?: readonly string[];
  /** Its other data, such as a line of code. Sentences with different details are not merged. */
  readonly detail?: unknown;
}

/** A sentence that barksim writes. */
export interface SentenceWithGist extends Sentence {
  readonly gist: Gist;
}
