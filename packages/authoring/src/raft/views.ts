/** The types that describe a Raft implementation to `raftKit`. Names follow figure 2 of the Raft paper. */
import type { DurableView, NarratedEvent, Narrator, NodeId } from '@barksim/sim-core';
import type { Duration } from '../duration.ts';
import type { RaftProperty } from './properties.ts';

/** Options for `raftKit`. The more of them you provide, the more the kit can check. */
export interface RaftKitOptions<State = any, Entry = any, Message = any> {
  /** The name of the node group that runs Raft. */
  readonly group: string;
  /**
   * Returns a node's Raft state, or undefined until the node has read its storage. It runs after every event, so avoid
   * copying the log. Default: `state.exposed.raft`, which a Node.js program sets with `expose('raft', …)` and a Linux
   * program sets by printing `barksim-raft {…}`.
   */
  readonly view?: (state: State) => RaftView<Entry> | undefined;
  /**
   * Whether `view` can be stale or skip states, for example because it waits for a lock. The kit then only checks the
   * properties that don't depend on seeing every change. A Linux program's view always lags. Default: false.
   */
  readonly viewLags?: boolean;
  /** Returns the term of a log entry. Default: `entry.term`. */
  readonly termOf?: (entry: Entry) => number;
  /** Returns the part of a log entry that must be equal on all nodes. Default: the whole entry. */
  readonly contentOf?: (entry: Entry) => unknown;
  /**
   * Reads the data that would survive a power loss, so that the kit can detect a missing sync without a crash. Use
   * `none` if the nodes don't store anything: the kit then won't crash them by default, or check their state after a
   * restart.
   */
  readonly disk?: RaftDiskView | 'none';
  /** Your implementation's id for each node, in group order, such as `{ n1: 1, n2: 2, n3: 3 }`. */
  readonly ids?: Readonly<Record<string, string | number>>;
  /** Your implementation's value (or list of values) for each role, such as `{ leader: 'LEADER', … }`. */
  readonly roles?: Readonly<Partial<Record<RaftView['role'], unknown>>>;
  /**
   * Splits a TCP stream that is neither HTTP nor JSON into messages. Receives a Buffer and returns the length of the
   * first message, including its framing, or undefined if more bytes are needed.
   */
  readonly frameLength?: (bytes: any) => number | undefined;
  /**
   * Describes a message between Raft nodes. Return undefined for pre-votes and non-Raft messages. For processes, the
   * argument is a `RaftPacket`, and you can return an array if it contains several messages.
   */
  readonly message?: (message: Message) => RaftMessageView | readonly (RaftMessageView | undefined)[] | undefined;
  /** Returns extra details for reports to show after a node's role and log, such as its application state. */
  readonly describe?: (state: State) => string;
  /** Adds application details to failure reports, such as the command in a log entry. */
  readonly story?: RaftStory<State, Entry, Message>;
  /** The minimum election timeout, used to scale fault durations. Default: inferred from the nodes' timers. */
  readonly electionTimeout?: Duration;
  /**
   * Also checks the rules in figure 2 of the Raft paper that aren't needed for safety: a node stores its term before
   * sending any message, and a match index never decreases or reaches the next index. Default: false.
   */
  readonly followsFigure2?: boolean;
  /** Properties to skip because your implementation doesn't guarantee them, such as `raft/commits-own-term`. */
  readonly except?: readonly RaftProperty[];
}

/** Custom text for failure reports. Sentences returned by `event` appear after the built-in ones. */
export interface RaftStory<State, Entry, Message> extends Pick<Narrator<State, Message>, 'event' | 'isRoutine'> {
  /** Describes the content of an entry that a node appends, such as `put x 7`. */
  entry?(entry: Entry, event: NarratedEvent<State>): string | undefined;
  /** Returns a label for a node's role, for example if the view can't tell candidates from followers. */
  role?(role: RaftView['role']): string;
  /** Returns a label for a message, or undefined to use the default label. */
  message?(message: Message): string | undefined;
}

/** The options, with the default `view` filled in. */
export type KitOptions = RaftKitOptions & Required<Pick<RaftKitOptions, 'view'>>;

/** A node's name, such as `n1`, or its id. */
export type RaftNode = string | NodeId;

/** A node's Raft state. Leave out any fields that your implementation doesn't have. */
export interface RaftView<Entry = any> {
  readonly term: number;
  /**
   * The node's role. Report learners as followers. A pre-candidate requests pre-votes without incrementing its term.
   */
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /** The candidate that this node voted for in `term`. Null or -1 if it hasn't voted. */
  readonly votedFor?: RaftNode | null | undefined;
  /** The leader of `term`, as far as the node knows. Null or -1 if unknown. */
  readonly leader?: RaftNode | null | undefined;
  /**
   * The log, or just its tail. Exposed values are copied, so a process should only expose its uncommitted entries and a
   * few before them. `raftKit` remembers the rest.
   */
  readonly log?: readonly Entry[] | undefined;
  /** The index of `log[0]`, even if the log is empty. Default: 1. Use 0 for a zero-based log. */
  readonly firstIndex?: number | undefined;
  /** The index of the last committed entry. Starts at 0, or at -1 in a zero-based log. Required with `log`. */
  readonly commitIndex?: number | undefined;
  /** The index of the last entry that the state machine has applied. */
  readonly lastApplied?: number | undefined;
  /** The last index that the node's snapshot covers, or 0. Leave it out if `log` is only the log's tail. */
  readonly snapshotIndex?: number | undefined;
  /** A leader's match index for each node, in group order. Ignored unless the node is the leader. */
  readonly matchIndex?: readonly (number | undefined)[] | undefined;
  /** A leader's next index for each node, in group order. Only checked with `followsFigure2`. */
  readonly nextIndex?: readonly (number | undefined)[] | undefined;
  /** The configuration that the node uses for its quorums. Default: every node in the group is a voter. */
  readonly members?: RaftMembers | undefined;
  /** Whether the node has detected data loss on its disk. This is a violation without a disk fault or a torn file. */
  readonly hasLostData?: boolean | undefined;
}

/** A cluster configuration (Raft dissertation, chapter 4). Extra fields are ignored. */
export interface RaftMembers {
  readonly voters: readonly RaftNode[];
  /** The voters in the old configuration, during joint consensus. */
  readonly outgoing?: readonly RaftNode[] | undefined;
  readonly learners?: readonly RaftNode[] | undefined;
}

/** Reads a node's durable data. These functions are called often, even for nodes that are down. */
export interface RaftDiskView {
  /** Returns the stored term and vote, or undefined if there are none yet. */
  hardState(disk: DurableView): { readonly term: number; readonly votedFor: RaftNode | null } | undefined;
  /** Returns the term of the stored entry at the index, or undefined if there is none. Required with a `log`. */
  termAt?(disk: DurableView, index: number): number | undefined;
  /** Returns the last index that the stored snapshot covers, or undefined. Required if logs are compacted. */
  snapshotIndex?(disk: DurableView): number | undefined;
}

/** A whole message that one process sends to another, without its framing. */
export interface RaftPacket {
  readonly type: 'udp' | 'tcp' | 'http' | 'grpc' | 'websocket';
  /** The sender's node name. `to` is the receiver's. */
  readonly from: string;
  readonly to: string;
  /** The message body, as a Buffer. */
  readonly bytes: any;
  /** The body parsed as JSON, if it is a JSON object or array. */
  readonly json: any;
  /** The HTTP or gRPC path, such as `/raft.Raft/RequestVote`. A response has the same path as its request. */
  readonly path?: string;
  /** The status code of an HTTP or gRPC response. */
  readonly status?: number;
  /** The request that an HTTP or gRPC response belongs to, unless the call streams several requests. */
  readonly request?: RaftPacket | undefined;
  /** Scratch space that all nodes share for one run. Use it to remember requests until their replies arrive. */
  readonly memory: Map<any, any>;
}

/** A message between Raft nodes. Extra fields are ignored. */
export type RaftMessageView =
  | {
      readonly type: 'request-vote';
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
    }
  | { readonly type: 'vote'; readonly term: number; readonly granted: boolean }
  | {
      readonly type: 'append-entries';
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
    }
  /** A reply to AppendEntries or a snapshot. Success acknowledges all entries up to `matchIndex` (null if unknown). */
  | {
      readonly type: 'append-reply';
      readonly term: number;
      readonly success: boolean;
      readonly matchIndex: number | null;
    }
  /** Any other message whose term a receiver must adopt, such as a snapshot. */
  | { readonly type: 'other'; readonly term: number };
