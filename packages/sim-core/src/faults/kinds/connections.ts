/** Faults of connections and host names, for the kinds of nodes that have them. They belong to the family `links`. */
import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, type NodesFault } from '../fault-fields.ts';

export interface ConnectionResetFault {
  readonly kind: 'connection-reset';
  readonly at: Micros;
  readonly nodes: readonly Target[];
  readonly closes?: boolean;
}

const connectionReset: FaultDefinition<ConnectionResetFault> = {
  kind: 'connection-reset',
  family: 'links',
  summary: 'the next data that each node sends is cut off, and its connection is reset or closed',
  source: 'proxies, load balancers and firewalls that restart or time out; half an answer is what clients handle worst',
  fields: [NODES_FIELD, flag('closes', 'the connection is closed normally instead of reset')],
  needs: 'connections',
  takesEffectImmediately: true,
  isMomentary: true,
  begin({ closes = false }, nodes) {
    for (const { isUp, nodeKind, state } of nodes)
      if (isUp) nodeKind.breakConnection?.(state, closes ? 'close' : 'reset');
  },
};

/** An outage as its clients see it. The processes keep their memory, so the fault also suits a stub. */
export interface RefusedConnectionsFault extends NodesFault {
  readonly kind: 'refused-connections';
  readonly closes?: boolean;
}

const refusedConnections: FaultDefinition<RefusedConnectionsFault> = {
  kind: 'refused-connections',
  family: 'links',
  summary: 'the connections that the nodes have accepted are reset, and new ones are refused or closed at once',
  source: 'failovers of managed databases; Kubernetes services without a ready endpoint; proxies without a backend',
  fields: [NODES_FIELD, flag('closes', 'new connections are accepted, and closed at once')],
  needs: 'connections',
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes, closes = false }, namesOf) =>
    `the connections to ${namesOf(nodes)} are reset, and new ones are ${closes ? 'accepted and closed at once, as by a proxy without a backend' : 'refused'}`,
  applyToNode({ closes = false }, node) {
    node.newConnections = closes ? 'closed' : 'refused';
  },
  begin(_fault, nodes) {
    for (const { isUp, nodeKind, state } of nodes) if (isUp) nodeKind.resetAcceptedConnections?.(state);
  },
};

export interface IdleDropFault {
  readonly kind: 'idle-drop';
  readonly at: Micros;
  readonly nodes: readonly Target[];
  readonly peers: readonly Target[];
  readonly idleMicros: Micros;
  readonly resets?: boolean;
}

/** `real` is that of the NAT gateways of AWS. Common settings of keepalive, up to five minutes, are below it. */
export const IDLE_LIMITS = { real: 350 * SECOND, short: 500 * MILLISECOND } as const;

/**
 * A NAT gateway or a firewall forgets idle connections. Real devices do so after minutes, and most runs last seconds. A
 * swarm therefore uses a short limit too, but only for connections that are known to stay idle beyond the real one.
 */
const idleDrop: FaultDefinition<IdleDropFault> = {
  kind: 'idle-drop',
  family: 'links',
  summary: 'a device between the nodes and their peers forgets idle connections, and tells neither end',
  source: 'NAT gateways and firewalls (RFC 5382, section 5; AWS: 350 seconds)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'nodes that have opened the connections' },
    { name: 'peers', type: 'targets', description: 'nodes that have accepted them' },
    { name: 'idleMicros', type: 'micros', description: 'least time since the last segment, in either direction' },
    {
      name: 'resets',
      type: 'flag',
      default: false,
      description: 'the sender of a later segment gets a reset',
      details: 'otherwise the segment vanishes',
    },
  ],
  needs: 'connections',
  isMomentary: true,
  inWords: ({ nodes, peers, idleMicros }, namesOf) =>
    `a NAT forgets the connections from ${namesOf(nodes)} to ${namesOf(peers)} that have been idle for ${formatDuration(idleMicros)}, and tells neither end; TCP keepalive or heartbeats prevent this`,
  begin({ nodes, peers, idleMicros, resets = false }, _targets, world) {
    const idle = { peers: peers as readonly NodeId[], idleMicros, resets };
    for (const id of nodes as readonly NodeId[]) {
      const { isUp, nodeKind, state } = world.nodes[id]!;
      if (isUp && nodeKind.dropIdleConnections?.(state, idle) === true) world.sometimes('effect/idle-drop');
    }
  },
};

export interface DnsFailureFault extends NodesFault {
  readonly kind: 'dns-failure';
}

const dnsFailure: FaultDefinition<DnsFailureFault> = {
  kind: 'dns-failure',
  family: 'links',
  summary: 'the nodes cannot look up host names',
  source: 'Kubernetes: lookups that time out when the DNS service is overloaded (EAI_AGAIN)',
  fields: [NODES_FIELD],
  needs: 'dns',
  takesEffectImmediately: true,
  applyToNode(_fault, node) {
    node.resolvesNames = false;
  },
};

export const CONNECTION_KINDS = [connectionReset, refusedConnections, idleDrop, dnsFailure];
