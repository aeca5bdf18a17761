/**
 * Computes the configuration that a membership change leads to (dissertation 4.1, 4.3; etcd's confchange). A second,
 * simpler implementation, to compare the nodes with.
 *
 * If several steps name the same node, the last one counts. A node that becomes a learner but still votes in the
 * outgoing configuration is in `learnersNext`.
 */
import type { ChangeRequest, Configuration } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';

/** `request` is null if the leader leaves a joint configuration automatically. */
export function requestedConfiguration(before: Configuration, request: ChangeRequest | null): Configuration {
  if (request === null || (request.steps.length === 0 && before.outgoing.length > 0)) {
    return {
      voters: before.voters,
      outgoing: [],
      learners: ascending([...before.learners, ...before.learnersNext]),
      learnersNext: [],
      autoLeave: false,
    };
  }
  const requested = new Map<NodeId, string>();
  for (const { kind, node } of request.steps) if (kind !== 'update' && node >= 0) requested.set(node, kind);
  const known = ascending([...new Set([...before.voters, ...before.learners, ...requested.keys()])]);
  const learning = known.filter(
    (node) => (requested.get(node) ?? (before.learners.includes(node) ? 'add-learner' : '')) === 'add-learner',
  );
  const outgoing = request.joint ? before.voters : [];
  return {
    voters: known.filter(
      (node) => (requested.get(node) ?? (before.voters.includes(node) ? 'add-voter' : '')) === 'add-voter',
    ),
    outgoing,
    learners: learning.filter((node) => !outgoing.includes(node)),
    learnersNext: learning.filter((node) => outgoing.includes(node)),
    autoLeave: request.joint && request.autoLeave,
  };
}

function ascending(nodes: NodeId[]): NodeId[] {
  return nodes.sort((a, b) => a - b);
}
