import { describe, expect, it } from 'vitest';
import { SNAPSHOT_CELL, votersOnly, type StateMachine } from '../../../src/index.ts';
import { appendEntries, entry, RaftNode } from '../raft-node.ts';

const listMachine: StateMachine<number[], { value: number }> = {
  create: () => [],
  apply: (values, { value }) => values.push(value),
  read: () => null,
  snapshot: (values) => ({ values: [...values] }),
  snapshotLists: ['values'],
  restore: ({ values }) => [...values],
};

/** Returns a follower that has started writing a snapshot of the values 1 to 5, as a head and two pieces. */
function writingNode(): RaftNode {
  const options = { snapshotAfterEntries: 5, snapshotPieceItems: 2, trailingEntries: 0, awaitsDurableSnapshots: true };
  const node = new RaftNode([], options, undefined, { machine: listMachine });
  commit(node, 1, 5);
  return node;
}

function commit(node: RaftNode, from: number, to: number): void {
  for (let index = from; index <= to; index += 1)
    node.receive(1, appendEntries(1, index - 1, index === 1 ? 0 : 1, [entry(1, index)], index));
}

function endAllSyncs(node: RaftNode): void {
  while (node.host.awaitingSync.length > 0) node.endSync();
}

const piecesOf = (node: RaftNode): string[] => node.host.disk.cellNames().filter((name) => name.includes('piece'));

describe('a snapshot in pieces', () => {
  it('writes one piece per sync, and compacts the log only when everything is durable', () => {
    const node = writingNode();
    const steps = Array.from({ length: 4 }, () => {
      const step = [piecesOf(node).length, node.host.disk.cellNames().includes(SNAPSHOT_CELL), node.state.baseIndex];
      node.endSync();
      return step;
    });
    expect(steps).toEqual([
      [1, false, 0],
      [2, false, 0],
      [2, true, 0],
      [2, true, 5],
    ]);
  });

  it('excludes commands that are applied while it is being written', () => {
    const node = writingNode();
    commit(node, 6, 7);
    expect(node.state.machine).toHaveLength(7);
    endAllSyncs(node);
    node.restart();
    expect(node.state.machine).toEqual([1, 2, 3, 4, 5]);
  });

  it('is ignored if a crash interrupts it, and is cleaned up by the next snapshot', () => {
    const node = writingNode();
    endAllSyncs(node);
    commit(node, 6, 10);
    node.endSync();
    node.restart();
    expect(node.state.machine).toEqual([1, 2, 3, 4, 5]);
    commit(node, 11, 11);
    endAllSyncs(node);
    expect(piecesOf(node)).toEqual([0, 1, 2, 3, 4].map((position) => `raft/piece/11/${position}`));
  });

  it('does not replace a newer snapshot from the leader', () => {
    const node = writingNode();
    const configuration = { index: 0, configuration: votersOnly([0, 1, 2, 3, 4]) };
    const snapshot = { lastIndex: 9, lastTerm: 1, configuration, sessions: [], machine: { values: [9] } };
    node.receive(1, { type: 'install-snapshot', term: 1, snapshot, memberSession: 0 });
    endAllSyncs(node);
    node.restart();
    expect([node.state.machine, piecesOf(node)]).toEqual([[9], []]);
  });

  it('stops a node that has lost a piece', () => {
    const node = writingNode();
    endAllSyncs(node);
    node.host.disk.cell('raft/piece/5/1').remove();
    expect(() => node.restart()).toThrow('raft/piece/5/1');
  });
});
