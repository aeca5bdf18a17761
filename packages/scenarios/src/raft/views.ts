/** Converts the built-in Raft's state, disk and messages to the form that `raftKit` checks. */
import type { RaftKitOptions, RaftMessageView, RaftView } from '@barksim/authoring/raft';
import {
  ENTRIES_LOG,
  HARD_STATE_CELL,
  SNAPSHOT_CELL,
  type HardState,
  type LogEntry,
  type RaftMessage,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';

/** The `raftKit` options that read the built-in Raft's state, disk and messages. Server ids must start at 0. */
export const raftViews = {
  view: (state): RaftView<LogEntry> => ({
    term: state.currentTerm,
    role: state.role,
    votedFor: state.votedFor,
    leader: state.leader,
    log: state.log,
    firstIndex: state.baseIndex + 1,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    snapshotIndex: state.snapshotIndex,
    matchIndex: state.matchIndex,
    nextIndex: state.nextIndex,
    members: state.configuration,
    hasLostData: state.repairIndex !== 0 || state.isRetired,
  }),
  disk: {
    hardState(disk) {
      const stored: HardState | undefined = disk.readCell(HARD_STATE_CELL);
      return stored && { term: stored.currentTerm, votedFor: stored.votedFor };
    },
    termAt: (disk, index) => disk.getRecord(ENTRIES_LOG, index)?.term,
    snapshotIndex: (disk) => disk.readCell(SNAPSHOT_CELL)?.lastIndex,
  },
  message: viewMessage,
  followsFigure2: true,
} satisfies Omit<RaftKitOptions<RaftState, LogEntry, RaftMessage>, 'group'>;

function viewMessage(message: RaftMessage): RaftMessageView | undefined {
  switch (message.type) {
    // These messages already use the paper's field names, which is what the kit expects.
    case 'append-entries':
    case 'append-reply':
    case 'request-vote':
    case 'vote':
      return message;
    case 'snapshot-reply':
      return {
        type: 'append-reply',
        term: message.term,
        success: message.matchIndex > 0,
        matchIndex: message.matchIndex,
      };
    // A refusal carries the voter's current term.
    case 'pre-vote':
      return message.granted ? undefined : { type: 'other', term: message.term };
    case 'entries-lost':
    case 'install-snapshot':
    case 'install-snapshot-chunk':
    case 'snapshot-chunk-reply':
    case 'read-round':
    case 'read-round-reply':
      return { type: 'other', term: message.term };
    default:
      return undefined;
  }
}
