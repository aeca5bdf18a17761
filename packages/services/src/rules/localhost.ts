/** Warns of a program that looks for another node at `localhost`, and says how to declare the ports. */
import { findMachine, FIRST_EPHEMERAL_PORT, type Guest, type ProcessState } from '@barksim/processes';
import type { NodeId } from '@barksim/sim-core';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** Ports in the ephemeral range count as fixed if they are this close to the closed one, such as 50051 and 50052. */
const NEARBY_PORTS = 100;

/** Call this when a packet for `localhost` finds no socket. */
export function adviseLocalhost(watched: WatchedProcess, closed: number): void {
  const { guest, hostName } = watched;
  if (!guest.probe.isUndisturbed()) return;
  const owners = findOwners(guest);
  const [owner, ...others] = owners.get(closed) ?? [];
  // Several nodes with one port are replicas, and this one may still be starting.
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
    subject: 'has no server at a port of localhost',
    expected: 'a port of localhost leads to the node that listens on it',
    seen: `localhost:${closed} leads to ${hostName}, but it is ${hostNames[owner]} that listens on this port. To reach other nodes at localhost, add this to the scenario: localhost: { ${entries.join(', ')} }`,
    isWarning: true,
  });
}

/** Returns the nodes that listen, by port of TCP or UDP. */
function findOwners({ probe, options }: Guest): Map<number, NodeId[]> {
  const owners = new Map<number, NodeId[]>();
  for (const node of options.hostNames.keys()) {
    const lives = findMachine(probe.stateOf(node) as ProcessState)?.lives ?? [];
    for (const port of new Set(lives.flatMap(({ tcp, udp }) => [...tcp.listeningPorts, ...udp.ports])))
      if (typeof port === 'number') owners.set(port, [...(owners.get(port) ?? []), node]);
  }
  return owners;
}
