/**
 * A simple reference implementation of membership changes, used to check the nodes (dissertation 4.1, 4.3; etcd's
 * confchange).
 *
 * If several steps refer to the same node, the last one wins. A node that becomes a learner but still votes in the
 * outgoing configuration goes into `learnersNext`.
 */
import type { ChangeRequest, Configuration } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';

/** Returns the configuration after a change. `request` is null when a joint configuration is left automatically. */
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
  const membersAfter = (kind: string, current: readonly NodeId[]): NodeId[] =>
    known.filter((node) => (requested.has(node) ? requested.get(node) === kind : current.includes(node)));
  const learning = membersAfter('add-learner', before.learners);
  const outgoing = request.joint ? before.voters : [];
  return {
    voters: membersAfter('add-voter', before.voters),
    outgoing,
    learners: learning.filter((node) => !outgoing.includes(node)),
    learnersNext: learning.filter((node) => outgoing.includes(node)),
    autoLeave: request.joint && request.autoLeave,
  };
}

function ascending(nodes: NodeId[]): NodeId[] {
  return nodes.sort((a, b) => a - b);
}
