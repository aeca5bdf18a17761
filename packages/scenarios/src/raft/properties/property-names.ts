/**
 * Names the properties checked for the built-in Raft in addition to the Raft kit's. Each doc comment defines its
 * property, and docs/internals/raft-properties.md is generated from them.
 *
 * Sections (§) and figures refer to the extended Raft paper, and chapters refer to Ongaro's dissertation.
 */

/** With PreVote, a node starts an election only if a quorum granted pre-votes in its current attempt (chapter 9.6). */
export const PRE_ELECTED = 'raft/S1q-pre-elected-by-quorum';
/** A node persists its term before it sends or requests a pre-vote (chapter 9.6). */
export const PRE_VOTE_TERM_DURABLE = 'raft/S18-pre-vote-term-durable';
/** A node that truncates its log in memory also truncates it on disk (§5.3). */
export const TRUNCATED_ON_DISK = 'raft/S18-truncated-on-disk';
/** After applying an entry, a node's values and client sessions match a reference implementation's (figure 3). */
export const STORES_AGREE = 'raft/S5-stores-agree';
/** Nodes with the same applied index have the same values. Checked in runs that look only for user-visible failures. */
export const VALUES_AGREE = 'raft/S5-values-agree';
/** A node adopts a candidate's later term, unless it has just heard from a leader (§5.1, chapter 4.2.3). */
export const CANDIDATES_HEARD = 'raft/S16-candidates-heard';
/** A vote is granted in the same term in which it was requested (§5.2). */
export const VOTES_IN_TERM_ASKED = 'raft/S8-votes-in-term-asked';
/** A leader ignores replies that a node sent before it was removed and re-added (raft-rejoin-bug, known bug R19). */
export const ANSWERS_OF_THIS_SESSION = 'raft/S11-answers-of-this-session';
/** Once faults have stopped, a node replies to a stale leader's AppendEntries with the newer term (§5.1). */
export const STALE_LEADER_TOLD = 'raft/S16-stale-leader-told';
/** On disks that reorder writes, a node compacts its log only after the snapshot is durable (§7). */
export const COMPACTS_WHAT_IS_COVERED = 'raft/S18-compacts-what-is-covered';
/** A node that has lost its disk never sends a message or changes its state (etcd raft #197). */
export const LOST_DISK_STAYS_OUT = 'raft/S18-lost-disk-stays-out';
/**
 * A node uses the latest configuration in its log. Configurations change one step at a time, and any two that could
 * elect a leader at the same time have overlapping quorums (chapter 4).
 */
export const CONFIGURATION_SAFETY = 'raft/S19-configuration-safety';
/** A membership change succeeds only if the operator based it on the current configuration (compare-and-set). */
export const CHANGES_FROM_BASIS = 'raft/S19-changes-from-basis';
/**
 * A snapshot equals the result of applying the log up to its last index, client sessions included (§7, chapter 5.1).
 */
export const SNAPSHOT_SOUND = 'raft/S20-snapshot-sound';
/** A leader never grants pre-votes (chapter 9.6). */
export const LEADER_REFUSES_PRE_VOTES = 'raft/S22-leader-refuses-pre-votes';

/** Client operations are linearizable (Herlihy and Wing 1990, chapter 6.3). */
export const LINEARIZABLE = 'raft/C1-linearizable';
/** An operation takes effect once, even if it appears in the log several times (chapter 6.3). */
export const EXACTLY_ONCE = 'raft/C2-exactly-once';
/** If client sessions can expire, the leader stamps each new entry with its wall-clock time (chapter 6.3). */
export const STAMPED_BY_LEADER = 'raft/C2-stamped-by-leader';
/** A read never returns a value overwritten by a write that was acknowledged before the read started (chapter 6.4). */
export const READ_FRESHNESS = 'raft/C3-read-freshness';
/** A read that bypasses the log reflects every entry committed before the read started (chapter 6.4). */
export const READS_UP_TO_DATE = 'raft/C3-reads-up-to-date';
/** A leader serves a read that bypasses the log only with a quorum's confirmation or a valid lease (chapter 6.4). */
export const READS_CONFIRMED = 'raft/C3-reads-confirmed';
/** A node answers a leader's quorum check for reads only if that check was started in the same term (chapter 6.4). */
export const ROUNDS_OF_THIS_TERM = 'raft/C3-rounds-of-this-term';
/** No other node becomes leader while a leader holds a lease (chapter 6.4.1). */
export const LEASE_EXCLUSIVE = 'raft/C3-lease-exclusive';
/**
 * A leader serves reads without contacting a quorum only if it holds a lease and hasn't started a leadership transfer
 * (chapter 6.4.1, raft-rs #234).
 */
export const READS_WITHIN_LEASE = 'raft/C3-reads-within-lease';
/** At the end of the run, every running node's store matches the entries it has applied (chapter 6.3). */
export const DURABILITY = 'raft/C4-durability';

/** Once faults have stopped, a leader is elected within `progressBoundMicros` (chapter 3.9). */
export const LEADER_ELECTED = 'raft/L1-leader-elected';
/**
 * A voter refuses a candidate in the same term only if it already voted or its log is more up to date (§5.2, §5.4.1).
 */
export const VOTES_REFUSED_FOR_CAUSE = 'raft/L1-votes-refused-for-cause';
/** A leader transfers leadership only to a node that has durably stored the leader's whole log (chapter 3.10). */
export const TRANSFER_TARGET_CAUGHT_UP = 'raft/L1-transfer-target-caught-up';
/** An up-to-date follower starts an election as soon as its leader sends TimeoutNow (chapter 3.10). */
export const TRANSFER_TARGET_STANDS = 'raft/L1-transfer-target-stands';
/** A leader transfers leadership only to another voter (chapter 3.10). */
export const TRANSFER_TARGET_VOTES = 'raft/L1-transfer-target-votes';
/**
 * A leader starts a transfer when asked, stops accepting requests, and sends TimeoutNow once the target has caught up
 * (chapter 3.10).
 */
export const TRANSFER_CARRIED_OUT = 'raft/L1-transfer-carried-out';
/** A candidate becomes leader as soon as it has received votes from a quorum (§5.2). */
export const LEADS_WHEN_ELECTED = 'raft/L1-leads-when-elected';
/**
 * A voter starts an election when its election timeout fires. The timeout is reset only by hearing from the leader or
 * granting a vote (§5.2).
 */
export const STANDS_IN_TIME = 'raft/L1-stands-in-time';
/**
 * A leader steps down within its term only if it was removed, or if CheckQuorum finds that it has not heard from a
 * quorum for an election timeout (chapter 4.2.2, 6.2).
 */
export const LEADS_WITH_QUORUM = 'raft/L1-leads-with-quorum';
/** A follower advances its commit index as far as each AppendEntries message allows (§5.3). */
export const COMMITS_AS_TOLD = 'raft/L2-commits-as-told';
/** Once faults have stopped, a leader commits an entry from its own term as soon as a quorum acknowledges it (§5.3). */
export const COMMITS_WHAT_QUORUM_HOLDS = 'raft/L2-commits-what-quorum-holds';
/**
 * A follower that has lost acknowledged entries reports the loss instead of rejecting AppendEntries (Protocol-Aware
 * Recovery, FAST 2018).
 */
export const ACKNOWLEDGED_NOT_REFUSED = 'raft/L2-acknowledged-not-refused';
/**
 * A node that lost entries rejoins elections once it has all committed entries (Protocol-Aware Recovery, FAST 2018).
 */
export const REPAIRS_END = 'raft/L2-repairs-end';
/**
 * Once faults have stopped, every member boots and accepts entries again, even if its log was damaged. Only a lost disk
 * or corrupt metadata keeps it out (Protocol-Aware Recovery, FAST 2018).
 */
export const MEMBERS_REJOIN = 'raft/L2-members-rejoin';
/** A leader continues a snapshot transfer at the offset that the follower requested (chapter 5.1). */
export const TRANSFER_FOLLOWS_ANSWERS = 'raft/L2-transfer-follows-answers';
/** A leader resumes AppendEntries once the follower installs a snapshot that covers all compacted entries (§7). */
export const SNAPSHOT_MODE_ENDS = 'raft/L2-snapshot-mode-ends';
/** A leader replies to the client when it applies the client's entry (§8). */
export const ANSWERED_WHEN_APPLIED = 'raft/L3-answered-when-applied';
/** A node never reports an open client session as expired (chapter 6.3). */
export const SESSIONS_REFUSED_FOR_CAUSE = 'raft/L3-sessions-refused-for-cause';
/** Once a node accepts a read that bypasses the log, it serves the read as soon as it safely can (chapter 6.4). */
export const READS_SERVED = 'raft/L3-reads-served';
/** A leader confirmed by a quorum takes a lease and serves reads immediately until it expires (chapter 6.4.1). */
export const LEASES_USED = 'raft/L3-leases-used';
/** Once faults have stopped, every client gets a reply within `progressBoundMicros`. */
export const PROGRESS = 'raft/L3-progress';
/** Once faults have stopped, no follower keeps rejecting entries or receiving snapshots without making progress. */
export const NO_LIVELOCK = 'raft/L4-no-livelock';
/** A node that has just heard from its leader does not start an election (§5.2). */
export const STANDS_AFTER_SILENCE = 'raft/L5-stands-after-silence';
/** A new leader starts probing followers at the last entry it had as a candidate (figure 2). */
export const PROBES_END_OF_LOG = 'raft/L2-probes-end-of-log';
/** Once faults have stopped, a leader sends a message to every member in each heartbeat interval (§5.2). */
export const LEADER_HEARD_BY_ALL = 'raft/L5-leader-heard-by-all';
/** Once faults have stopped, a new leader immediately sends a message to every member (§5.2). */
export const LEADER_MAKES_ITSELF_KNOWN = 'raft/L5-leader-makes-itself-known';
/** With CheckQuorum, a node that has just heard from a leader votes only in a leadership transfer (chapter 4.2.3). */
export const VOTERS_STICK = 'raft/L5-voters-stick-to-leader';
/** A node grants a pre-vote only if it hasn't moved past that term or voted for another node in it (chapter 9.6). */
export const PRE_VOTE_POSSIBLE = 'raft/L5-pre-vote-possible';
/** A pre-vote request doesn't change the receiver's term or vote, or a voter's role (chapter 9.6). */
export const PRE_VOTES_CHANGE_NOTHING = 'raft/L5-pre-votes-change-nothing';
/**
 * A candidate marks its election as a leadership transfer only if the previous leader sent it TimeoutNow. A leader
 * never starts an election (chapter 3.10, raft-rs #234).
 */
export const STANDS_WHEN_ASKED = 'raft/L5-stands-when-asked';
/** On a network without loss or long delays, the leader doesn't change (chapter 4.2.3, 9.6). */
export const STABLE_LEADER = 'raft/L5-stable-leader';
/** Once faults have stopped, a membership change is committed or replaced (chapter 4.1). */
export const RECONFIGURATION_COMPLETES = 'raft/L6-reconfiguration-completes';
/** A leader refuses a membership change only if it is invalid or can't safely be made yet (chapter 4.1, 4.2). */
export const CHANGES_REFUSED_FOR_CAUSE = 'raft/L6-changes-refused-for-cause';
/** An operator is told either that its membership change was committed or why it was refused (chapter 4.1). */
export const CHANGES_TOLD = 'raft/L6-changes-told';
/** Once faults have stopped, a leader leaves a joint configuration that has auto-leave enabled (chapter 4.3). */
export const JOINT_LEFT = 'raft/L6-joint-left';
/** A new voter is at most `maxInflightEntries` entries behind the leader (chapter 4.2.1). */
export const NEW_VOTER_CAUGHT_UP = 'raft/L6-new-voter-caught-up';
/** A leader respects its limits on batch size and on entries and messages in flight (etcd's Inflights). */
export const BOUNDED_WINDOW = 'raft/L7-bounded-window';
/** Once faults have stopped, catching up a follower doesn't take far more messages than it has missing entries. */
export const BOUNDED_RESENDS = 'raft/L7-bounded-resends';
/** A node removes compacted entries from its disk (§7). */
export const COMPACTED_ON_DISK = 'raft/L7-compacted-on-disk';
/** A log never grows longer than the snapshot and uncommitted-entry limits allow (chapter 5.1). */
export const BOUNDED_GROWTH = 'raft/L7-bounded-growth';
/** Once a majority is free of faults, it commits entries, catches up and serves clients, even if others stay faulty. */
export const CORE_CONVERGES = 'raft/core-converges';
