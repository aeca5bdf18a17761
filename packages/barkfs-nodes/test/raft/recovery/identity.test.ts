import { describe, expect, it } from 'vitest';
import { DEFAULT_RAFT_OPTIONS, IDENTITY_CELL } from '../../../src/index.ts';
import { writeSealed } from '../../../src/raft/sealed-cell.ts';
import { appendEntries, entry, RaftNode } from '../raft-node.ts';

const requestVote = { type: 'request-vote', term: 9, lastLogIndex: 99, lastLogTerm: 8, transfer: false } as const;

function restartWithoutDisk(node: RaftNode): RaftNode {
  for (const name of node.host.disk.cellNames()) node.host.disk.cell(name).remove();
  const log = node.host.disk.log('raft/log');
  log.truncateFrom(log.firstIndex);
  node.endSync();
  node.restart();
  node.host.sent = [];
  return node;
}

describe('a node that has lost its disk (Vanlightly; etcd raft #197)', () => {
  it('sends nothing and never starts an election', () => {
    const node = restartWithoutDisk(new RaftNode([1, 1]));
    node.receive(1, requestVote);
    node.receive(1, appendEntries(9, 0, 0, [entry(9)], 1));
    node.endSync();
    expect(node.host.sent).toEqual([]);
    expect(node.host.timers.size).toBe(0);
    expect(node.state).toMatchObject({ isRetired: true, currentTerm: 0, commitIndex: 0 });
  });

  it('stays out of the cluster after it is added again, and after every restart', () => {
    const node = restartWithoutDisk(new RaftNode([1, 1]));
    node.receive(1, { ...appendEntries(9, 0, 0, [entry(9)], 1), memberSession: 5 });
    node.restart();
    node.receive(1, requestVote);
    node.endSync();
    expect(node.host.sent).toEqual([]);
  });

  it('differs from a new node, whose disk is formatted', () => {
    expect(new RaftNode().state.isRetired).toBe(false);
  });

  it("also retires if it has another node's disk", () => {
    const node = new RaftNode([1, 1]);
    writeSealed(node.host.disk, IDENTITY_CELL, { node: 3 });
    node.restart();
    expect(node.state.isRetired).toBe(true);
  });

  it('starts as a new node if `requiresIdentity` is off', () => {
    const node = restartWithoutDisk(new RaftNode([1, 1], { requiresIdentity: false }));
    node.receive(1, requestVote);
    node.endSync();
    expect(node.sentTo(1, 'vote')).toMatchObject([{ granted: true }]);
    expect(DEFAULT_RAFT_OPTIONS.requiresIdentity).toBe(true);
  });
});
