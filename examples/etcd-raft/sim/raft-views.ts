/** Tells the Raft kit how to read the Go program's state, disk and messages. */
import type { DurableView } from 'barksim/protocols';
import { raftKit, type RaftMessageView } from 'barksim/raft';
import type { DiskRecord, Message, State } from './formats.ts';

/** etcd/raft numbers its nodes from 1. */
const nameOf = (id: number) => (id === 0 ? null : `n${id}`);

function findLastRecord(disk: DurableView, matches: (record: DiskRecord) => boolean): DiskRecord | undefined {
  for (let index = disk.logLastIndex('records'); index > 0; index -= 1) {
    const record = disk.getRecord('records', index);
    if (record !== undefined && matches(record)) return record;
  }
  return undefined;
}

function viewMessage({ type, term = 0, index = 0, logTerm = 0, reject = false }: Message): RaftMessageView | undefined {
  switch (type) {
    case 'MsgVote':
      return { type: 'request-vote', term, lastLogIndex: index, lastLogTerm: logTerm };
    case 'MsgVoteResp':
      return { type: 'vote', term, granted: !reject };
    case 'MsgApp':
      return { type: 'append-entries', term, prevLogIndex: index, prevLogTerm: logTerm };
    case 'MsgAppResp':
      return { type: 'append-reply', term, success: !reject, matchIndex: index };
    case 'MsgHeartbeat':
    case 'MsgHeartbeatResp':
    case 'MsgReadIndexResp':
      return { type: 'other', term };
    default:
      return undefined;
  }
}

export const kit = raftKit({
  group: 'n',
  electionTimeout: '250ms',
  view({ exposed: { status, log = [] } }: State) {
    const { term, role, vote, leader, commit } = status;
    return { term, role, votedFor: nameOf(vote), leader: nameOf(leader), log, commitIndex: commit };
  },
  disk: {
    hardState(disk) {
      const record = findLastRecord(disk, () => true);
      return record && { term: record.term, votedFor: nameOf(record.vote) };
    },
    termAt(disk, index) {
      const record = findLastRecord(disk, ({ entries }) => entries !== undefined && entries[0]!.index <= index);
      return record?.entries!.find((entry) => entry.index === index)?.term;
    },
  },
  message: viewMessage,
});
