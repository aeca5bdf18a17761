/**
 * Requires every cluster member to exchange data with a peer. Clients can't check this, because a member that never
 * joined looks like a follower.
 */
import type { Cluster } from '@barksim/authoring/internal';
import type { Guest } from '@barksim/processes';
import type { NodeId, Obligation, Tested } from '@barksim/sim-core';

declare global {
  namespace Barksim {
    interface Counts {
      /** For each possible cluster member, the nodes that it received data from. Absent if there are none. */
      readonly senders?: Readonly<Record<string, Readonly<Record<string, number>>>>;
    }
  }
}

/** Returns a callback that records which potential cluster peers have sent data to this node. */
export function watchJoining(guest: Guest): (sender: NodeId) => void {
  const { groups = {}, hostNames, createDevice } = guest.options;
  const peerGroups = Object.values(groups).filter((ids) => createDevice !== undefined || ids.includes(guest.nodeId));
  const unheard = new Set(peerGroups.flat().filter((id) => id !== guest.nodeId));
  return (sender) => {
    if (unheard.delete(sender)) guest.probe.count({ senders: { [guest.hostName]: { [hostNames[sender]!]: 1 } } });
  };
}

/**
 * Returns the node groups that are expected to form a cluster, each with its possible peer groups. A group qualifies if
 * `httpKeyValue` calls it. If all servers are Linux programs, every server group qualifies.
 */
export function findClusterGroups(cluster: Cluster, calledGroup: string | undefined): [string, string[]][] {
  const servers = cluster.serversByGroup(undefined).flat();
  const blackBoxes = servers.filter((id) => cluster.nodeKinds[id]!.isBlackBox).map((id) => cluster.groupOf(id));
  const groups = [calledGroup ?? [], cluster.hasOnlyBlackBoxes ? blackBoxes : []].flat();
  return groups.map((group) => [group, [...new Set([group, ...blackBoxes])]]);
}

/**
 * Checks the `process/joins` rule for a group: each member must exchange data with a peer. It's enough if that happens
 * in one of a campaign's runs, since members may not talk until a fault occurs.
 */
export function findAlone({ nodes, senders = {} }: Tested, group: string, peerGroups: readonly string[]): Obligation[] {
  const members = Object.keys(nodes[group] ?? {});
  const peers = peerGroups.flatMap((each) => Object.keys(nodes[each] ?? {}));
  const alone = members.filter((name) => !peers.some((peer) => senders[name]?.[peer] ?? senders[peer]?.[name]));
  if (peers.length < 2 || alone.length === 0) return [];
  const advice = 'Check the arguments that the members use to find each other.';
  const missing = `${alone.join(' and ')} never exchanged data with another member of the cluster. ${advice}`;
  return [{ rule: 'process/joins', subject: group, missing }];
}
