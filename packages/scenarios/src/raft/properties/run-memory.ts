/** Everything that the Raft checks remember about a run. It's plain data, so that checkpoints can save it. */
import { firstConfiguration } from '@barksim/barkfs-nodes/raft';
import { newOperationMemory } from './clients/operation-checks.ts';
import { noRounds } from './clients/read-checks.ts';
import type { PendingRead } from './clients/read-duty-checks.ts';
import type { Campaign } from './elections/campaign-checks.ts';
import type { QuorumContact } from './elections/quorum-contact-checks.ts';
import { NO_REPLY_DUE } from './elections/term-checks.ts';
import type { ExtensionOptions } from './extension-observer.ts';
import type { Repetition, SnapshotProgress } from './liveness-checks.ts';
import type { CatchUp } from './log/append-entries-checks.ts';
import type { HeartbeatInterval } from './log/leader-duty-checks.ts';
import type { NodeMembership } from './membership/membership-checks.ts';
import { newWatchedNode } from './observed/watched-node.ts';
import { newCommittedLog } from './reference/committed-log.ts';
import { newReferenceStore } from './reference/reference-store.ts';

export type RunMemory = ReturnType<typeof newRunMemory>;

export function newRunMemory({ clusterSize, spareCount, sessions }: ExtensionOptions) {
  const perNode = <Item>(create: () => Item): Item[] => Array.from({ length: clusterSize }, create);
  return {
    watched: perNode(() => newWatchedNode()),
    /** The latest term in which a candidate has asked for votes. */
    latestTerm: 0,
    /** Whether faults have stopped, the event in which the observer noticed it, and the commit index at that time. */
    isQuiet: false,
    quietSinceEvent: -1,
    quietIndex: 0,
    table: newCommittedLog(),
    /** The last committed index when `table` was last trimmed. */
    cleanedUpAt: 0,
    store: newReferenceStore(sessions),
    operations: newOperationMemory(),

    campaigns: perNode<Campaign>(() => ({
      round: -1,
      term: 0,
      preVotes: 0,
      timeoutNowTerms: [],
      transferTerms: [],
      request: { term: 0, lastLogIndex: 0, lastLogTerm: 0 },
      ledTerm: 0,
    })),
    contacts: perNode<QuorumContact>(() => ({ heard: 0, counted: 0, quorumOf: -1 })),
    heartbeats: perNode<HeartbeatInterval>(() => ({ term: -1, heartbeatTimer: 0, count: 0, members: 0, sent: 0 })),
    /** When each node received a stale AppendEntries that it hasn't answered, indexed by node and then by leader. */
    repliesDue: perNode(() => perNode(() => NO_REPLY_DUE)),
    /** The last event in which a node replied to AppendEntries, and a bit set of the nodes it replied to. */
    repliedAtEvent: -1,
    repliedTo: 0,

    readRounds: perNode(() => noRounds(0, clusterSize)),
    /** The last event in which a leader allowed a follower to serve a read, by client number. */
    readAllowedAtEvent: [] as number[],
    pendingReads: [] as PendingRead[],
    /** Each node's lease expiry time, as of the last checked event. */
    leaseUntilMicros: perNode(() => 0),

    memberships: perNode<NodeMembership>(() => ({
      entries: [],
      readIndex: 0,
      readTerm: 0,
      baseIndex: 0,
      snapshotIndex: 0,
      isStandingIn: false,
    })),
    /** The initial configuration followed by all committed ones, in log order. */
    configurations: [firstConfiguration({ clusterSize, spareCount })],

    /** The AppendEntries that each node has rejected and the snapshots it was sent, since it last accepted either. */
    rejections: perNode<Repetition>(() => ({ count: 0, sinceMicros: 0 })),
    snapshots: perNode<Repetition>(() => ({ count: 0, sinceMicros: 0 })),
    snapshotProgress: perNode<SnapshotProgress>(() => ({ term: 0, offset: 0 })),
    /** Whether each node has accepted entries since faults stopped, or is working through a chunked snapshot. */
    hasAccepted: perNode(() => false),
    catchUps: perNode<CatchUp>(() => ({ term: 0, fromIndex: 0, messages: 0 })),
    /** The term of the leader that is expected to stay in power, or -1. */
    stableTerm: -1,
  };
}
