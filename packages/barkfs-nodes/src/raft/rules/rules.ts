/**
 * Raft's protocol decisions, as a table of functions. The program calls them through this table, so that any one of
 * them can be replaced to inject a known bug.
 */
import { lastApplicable, mayCommit, quorumMatchIndex } from './commit.ts';
import * as checkQuorum from './check-quorum.ts';
import * as election from './election.ts';
import * as membership from './membership.ts';
import * as persistence from './persistence.ts';
import * as preVote from './pre-vote.ts';
import * as reads from './reads.ts';
import * as replication from './replication.ts';
import * as snapshot from './snapshot.ts';
import * as sessions from './sessions.ts';
import * as transfer from './transfer.ts';

export const correctRaftRules = {
  // Elections
  isStaleTerm: election.isStaleTerm,
  adoptTerm: election.adoptTerm,
  drawElectionTimeout: election.drawElectionTimeout,
  hasFreeVote: election.hasFreeVote,
  isLogUpToDate: election.isLogUpToDate,
  countsVote: election.countsVote,
  recordVote: election.recordVote,
  isElected: election.isElected,
  isLaterTerm: election.isLaterTerm,
  // PreVote
  couldVoteInNextTerm: preVote.couldVoteInNextTerm,
  countsPreVote: preVote.countsPreVote,
  adoptsTermOfPreVote: preVote.adoptsTermOfPreVote,
  // CheckQuorum
  hearsLeader: checkQuorum.hearsLeader,
  hasQuorumContact: checkQuorum.hasQuorumContact,
  // Leadership transfer
  mayTransferTo: transfer.mayTransferTo,
  acceptsProposals: transfer.acceptsProposals,
  isReadyToLead: transfer.isReadyToLead,
  acceptsTimeoutNow: transfer.acceptsTimeoutNow,
  // Reads
  mayServeReads: reads.mayServeReads,
  roundOfRead: reads.roundOfRead,
  roundToConfirm: reads.roundToConfirm,
  confirmedRound: reads.confirmedRound,
  isReadConfirmed: reads.isReadConfirmed,
  meaningOfRoundReply: reads.meaningOfRoundReply,
  leaseMicros: reads.leaseMicros,
  holdsLease: reads.holdsLease,
  isReadable: reads.isReadable,
  isLateCopy: reads.isLateCopy,
  // Replication
  isStaleLeader: replication.isStaleLeader,
  previousEntryMatches: replication.previousEntryMatches,
  firstConflict: replication.firstConflict,
  entriesHeld: replication.entriesHeld,
  followerCommitIndex: replication.followerCommitIndex,
  conflictTerm: replication.conflictTerm,
  conflictIndex: replication.conflictIndex,
  initializeProgress: replication.initializeProgress,
  isWindowFull: replication.isWindowFull,
  acknowledgedMessages: replication.acknowledgedMessages,
  isReplyToThisTerm: replication.isReplyToThisTerm,
  countsOwnDurability: replication.countsOwnDurability,
  isStaleRefusal: replication.isStaleRefusal,
  nextIndexAfterRefusal: replication.nextIndexAfterRefusal,
  matchIndexAfter: replication.matchIndexAfter,
  hasLostEntries: replication.hasLostEntries,
  isLossKnown: replication.isLossKnown,
  // Commitment
  quorumMatchIndex,
  mayCommit,
  lastApplicable,
  // Membership
  configurationInForce: membership.configurationInForce,
  recordConfiguration: membership.recordConfiguration,
  rollBackConfigurations: membership.rollBackConfigurations,
  configurationAsOf: membership.configurationAsOf,
  mayStartElection: membership.mayStartElection,
  hasCommittedInTerm: membership.hasCommittedInTerm,
  isBasisCurrent: membership.isBasisCurrent,
  repliesToOperator: membership.repliesToOperator,
  isChangeInProgress: membership.isChangeInProgress,
  isCaughtUp: membership.isCaughtUp,
  nextConfiguration: membership.nextConfiguration,
  configurationAfterJoint: membership.configurationAfterJoint,
  leaderStepsDown: membership.leaderStepsDown,
  isOfCurrentEpoch: membership.isOfCurrentEpoch,
  // Persistence
  storeEntry: persistence.storeEntry,
  isOwnDisk: persistence.isOwnDisk,
  isSealIntact: persistence.isSealIntact,
  hasIntactLog: persistence.hasIntactLog,
  repairIndexFor: persistence.repairIndexFor,
  isRepaired: persistence.isRepaired,
  // Snapshots
  isSnapshotDue: snapshot.isSnapshotDue,
  isSnapshotNewer: snapshot.isSnapshotNewer,
  isObsoleteSnapshot: snapshot.isObsoleteSnapshot,
  keepsEntriesAfter: snapshot.keepsEntriesAfter,
  sessionsForSnapshot: snapshot.sessionsForSnapshot,
  compactionIndex: snapshot.compactionIndex,
  coveringSnapshotIndex: snapshot.coveringSnapshotIndex,
  awaitsSnapshotReply: snapshot.awaitsSnapshotReply,
  belongsToTransfer: snapshot.belongsToTransfer,
  beginsTransfer: snapshot.beginsTransfer,
  continuesTransfer: snapshot.continuesTransfer,
  movesTransfer: snapshot.movesTransfer,
  // Client sessions
  isDuplicate: sessions.isDuplicate,
  isExpired: sessions.isExpired,
  repliesToClient: sessions.repliesToClient,
  isSessionClosed: sessions.isSessionClosed,
  logTimeAfter: sessions.logTimeAfter,
  isSessionOver: sessions.isSessionOver,
  opensSession: sessions.opensSession,
  mayExecute: sessions.mayExecute,
  expiryForSnapshot: sessions.expiryForSnapshot,
} as const;

export type RaftRules = { readonly [Rule in keyof typeof correctRaftRules]: (typeof correctRaftRules)[Rule] };
