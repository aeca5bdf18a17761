/** Checks that servers have the same machine state after applying the same entries. */
import { always, type Check, type NodeView } from '@barksim/authoring';
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import { findDifference } from './difference.ts';

export function replicasAgree(group: string): Check {
  const expected = 'servers that have applied the same entries have the same state';
  return always({ name: 'replicas agree', expected, harm: 'disagreement' }, (nodes, { node, memory }) => {
    const servers: readonly NodeView<RaftState>[] = [nodes[group]].flat();
    if (node === undefined || !node.isUp || !servers.includes(node)) return true;
    const { lastApplied, machine } = node.state as RaftState;
    if (memory.get(node.id) === lastApplied) return true;
    memory.set(node.id, lastApplied);
    const peer = servers.find((each) => each !== node && each.isUp && each.state.lastApplied === lastApplied);
    const difference = peer && findDifference(machine, peer.state.machine, 'state');
    if (peer === undefined || difference === undefined) return true;
    const { path, one, other } = difference;
    return `after entry ${lastApplied}, ${path} is ${one} on ${node.name}, and ${other} on ${peer.name}`;
  });
}
