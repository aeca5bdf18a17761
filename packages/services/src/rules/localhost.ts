/** Warns when a program tries to reach another node at `localhost`, and suggests a `localhost` option. */
import { findMachine, FIRST_EPHEMERAL_PORT, type Guest, type ProcessState } from '@barksim/processes';
import type { NodeId } from '@barksim/sim-core';
import type { WatchedProcess } from '../watch/watched-process.ts';

/**
 * When suggesting a `localhost` option, we skip ports in the ephemeral range, which are probably random. A port within
 * this distance of the one that the program tried to reach is assumed to be fixed, and is included.
 */
const NEARBY_PORTS = 100;

/** Suggests the `localhost` option if a process tried to reach a closed local port that another node listens on. */
export function adviseLocalhost(watched: WatchedProcess, closed: number): void {
  const { guest, hostName } = watched;
  if (!guest.probe.isUndisturbed()) return;
  const owners = findOwners(guest);
  const [owner, ...others] = owners.get(closed) ?? [];
  // If several nodes listen on the port, they are replicas, and this node may just be starting up.
  if (owner === undefined || owner === guest.nodeId || others.length > 0) return;
  const { hostNames, localhost = [] } = guest.options;
  const isFixed = (port: number): boolean => port < FIRST_EPHEMERAL_PORT || Math.abs(port - closed) < NEARBY_PORTS;
  const found = [...owners].flatMap(([port, [node, other]]) =>
    other === undefined && isFixed(port) ? [[port, node!] as const] : [],
  );
  const entries = [...new Map([...localhost, ...found])]
    .sort(([left], [right]) => left - right)
    .map(([port, node]) => `${port}: '${hostNames[node]}'`);
  watched.report({
    rule: 'requests/succeed',
    subject: 'calls a closed port on localhost',
    expected: 'each localhost port is routed to the node that listens on it',
    seen:
      `localhost:${closed} is routed to ${hostName}, but ${hostNames[owner]} is the node listening on that port. ` +
      `To reach other nodes at localhost, add this to the scenario: localhost: { ${entries.join(', ')} }`,
    isWarning: true,
  });
}

/** Returns the nodes that are listening on each TCP or UDP port. */
function findOwners({ probe, options }: Guest): Map<number, NodeId[]> {
  const owners = new Map<number, NodeId[]>();
  for (const node of options.hostNames.keys()) {
    const guests = findMachine(probe.stateOf(node) as ProcessState)?.guests ?? [];
    for (const port of new Set(guests.flatMap(({ tcp, udp }) => [...tcp.listeningPorts, ...udp.ports])))
      if (typeof port === 'number') owners.getOrInsert(port, []).push(node);
  }
  return owners;
}
