/** The views that describe an implementation of Raft to the kit. Names follow figure 2 of the Raft paper. */
import type { DurableView, NarratedEvent, Narrator, NodeId } from '@barksim/sim-core';
import type { Duration } from '../duration.ts';
import type { RaftProperty } from './properties.ts';

/** The options of `raftKit`. The kit checks more for each one that is given. */
export interface RaftKitOptions<State = any, Entry = any, Message = any> {
  /** The group of the Raft nodes. */
  readonly group: string;
  /**
   * Returns the Raft state of a node, or undefined until the node has read its storage. Runs after every event, so it
   * should not copy the log. Default: `state.exposed.raft`, which a Node.js program sets with `expose('raft', …)`, and
   * a Linux program by printing `barksim-raft {…}`.
   */
  readonly view?: (state: State) => RaftView<Entry> | undefined;
  /** Returns the term of a log entry. Default: `entry.term`. */
  readonly termOf?: (entry: Entry) => number;
  /** Returns the part of a log entry that must be equal on all nodes. Default: the whole entry. */
  readonly contentOf?: (entry: Entry) => unknown;
  /**
   * Reads what a power loss would leave, so that a missing sync shows without a crash. `none`: the nodes store nothing.
   * They then do not crash by default, and the kit does not check what a restarted node remembers.
   */
  readonly disk?: RaftDiskView | 'none';
  /** The implementation's own id of each node, in the order of the group, such as `{ n1: 1, n2: 2, n3: 3 }`. */
  readonly ids?: Readonly<Record<string, string | number>>;
  /** The implementation's own value for each role, or a list of them, such as `{ leader: 'LEADER', … }`. */
  readonly roles?: Readonly<Partial<Record<RaftView['role'], unknown>>>;
  /**
   * Cuts a TCP connection that has neither HTTP nor JSON. Gets a Buffer, and returns the length of its first message with
   * the framing, or undefined if that is not known yet.
   */
  readonly frameLength?: (bytes: any) => number | undefined;
  /**
   * Describes a message between Raft nodes. Returns undefined for other messages, and for pre-votes. The message of a
   * process is a `RaftPacket`. If it has several messages, return a list.
   */
  readonly message?: (message: Message) => RaftMessageView | readonly (RaftMessageView | undefined)[] | undefined;
  /** Returns what a story adds to the role and log of a node, such as the state of its machine. */
  readonly describe?: (state: State) => string;
  /** Adds what the kit can't see to its stories, such as the command in an entry. */
  readonly story?: RaftStory<State, Entry, Message>;
  /** The shortest election timeout. The kit's faults last a few times as long. Default: guessed from the timers. */
  readonly electionTimeout?: Duration;
  /**
   * Also checks rules of figure 2 that safety does not need: a node stores its term before any message, and a match
   * index neither decreases nor reaches the next index. Default: false.
   */
  readonly followsFigure2?: boolean;
  /** Properties that the implementation does not promise, such as `raft/commits-own-term`. */
  readonly except?: readonly RaftProperty[];
}

/** Additions to the kit's stories. The sentences from `event` follow the kit's own. */
export interface RaftStory<State, Entry, Message> extends Pick<Narrator<State, Message>, 'event' | 'isRoutine'> {
  /** Describes the content of an entry that a node appends, such as `put x 7`. */
  entry?(entry: Entry, event: NarratedEvent<State>): string | undefined;
  /** Names a message. Return undefined to keep the kit's name for it. */
  message?(message: Message): string | undefined;
}

/** The options, with the default `view` filled in. */
export type KitOptions = RaftKitOptions & Required<Pick<RaftKitOptions, 'view'>>;

/** The name of a node, such as `n1`, or its id. */
export type RaftNode = string | NodeId;

/** The Raft state of a node. Leave out what the implementation does not have. */
export interface RaftView<Entry = any> {
  readonly term: number;
  /** A learner is a follower. A pre-candidate asks for pre-votes, and is still in its old term. */
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /** The vote in `term`. Null or -1 for none. */
  readonly votedFor?: RaftNode | null | undefined;
  /** The leader of `term`, as far as the node knows. Null or -1 for none. */
  readonly leader?: RaftNode | null | undefined;
  /**
   * The log, or its end. A process should expose only its uncommitted entries and some before them, because exposed
   * values are copied. The kit remembers the others.
   */
  readonly log?: readonly Entry[] | undefined;
  /** The index of `log[0]`, also if the log is empty. Default: 1. It is 0 if the implementation counts from 0. */
  readonly firstIndex?: number | undefined;
  /** The index of the last committed entry, or one less than the first index of all. Required with `log`. */
  readonly commitIndex?: number | undefined;
  /** The index of the last entry that the state machine has applied. */
  readonly lastApplied?: number | undefined;
  /** The last index that the node's snapshot covers, or 0. Leave it out if `log` is only the end of the log. */
  readonly snapshotIndex?: number | undefined;
  /** Of a leader: a list in the order of the group. Ignored in other roles. */
  readonly matchIndex?: readonly (number | undefined)[] | undefined;
  /** Like `matchIndex`. Checked only with `followsFigure2`. */
  readonly nextIndex?: readonly (number | undefined)[] | undefined;
  /** The configuration that the node uses for its quorums. Default: all nodes of the group are voters. */
  readonly members?: RaftMembers | undefined;
  /** Whether the node knows that its disk has lost data. The kit then excuses the loss, after a fault of that disk. */
  readonly hasLostData?: boolean | undefined;
}

/** A configuration (dissertation, chapter 4). It may have more fields. */
export interface RaftMembers {
  readonly voters: readonly RaftNode[];
  /** The old voters of a joint configuration. */
  readonly outgoing?: readonly RaftNode[] | undefined;
  readonly learners?: readonly RaftNode[] | undefined;
}

/** Reads the durable data of a node. The functions run often, and also for nodes that are down. */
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
  /** The names of the nodes. */
  readonly from: string;
  readonly to: string;
  /** A Buffer. */
  readonly bytes: any;
  /** The parsed bytes, if they are a JSON object or array. */
  readonly json: any;
  /** Of HTTP and gRPC, such as `/raft.Raft/RequestVote`. A reply has that of its request. */
  readonly path?: string;
  /** Of a reply of HTTP or gRPC. */
  readonly status?: number;
  /** Of such a reply, unless its call streams several requests. */
  readonly request?: RaftPacket | undefined;
  /** Lasts for one run, and is the same for all nodes. It can keep requests until their replies. */
  readonly memory: Map<any, any>;
}

/** A message between Raft nodes. It may have more fields. */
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
  /** Also the reply to a snapshot. On success, the sender acknowledges all entries up to `matchIndex`. Null if unknown. */
  | {
      readonly type: 'append-reply';
      readonly term: number;
      readonly success: boolean;
      readonly matchIndex: number | null;
    }
  /** Any other message whose term a receiver must adopt, such as a snapshot. */
  | { readonly type: 'other'; readonly term: number };
