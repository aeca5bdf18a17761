/** Connection and DNS faults, for nodes that use connections or host names. They belong to the `links` family. */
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
  summary: "the node's next transmission is cut short, and the connection is reset or closed",
  source: 'proxies, load balancers and firewalls that restart or time out, leaving clients with a partial response',
  fields: [NODES_FIELD, flag('closes', 'the connection is closed normally instead of reset')],
  needs: 'connections',
  takesEffectImmediately: true,
  isMomentary: true,
  begin({ closes = false }, nodes) {
    for (const { isUp, nodeKind, state } of nodes)
      if (isUp) nodeKind.breakConnection?.(state, closes ? 'close' : 'reset');
  },
};

/** Resets connections to the nodes and refuses new ones. Clients see an outage, but the processes keep running. */
export interface RefusedConnectionsFault extends NodesFault {
  readonly kind: 'refused-connections';
  readonly closes?: boolean;
}

const refusedConnections: FaultDefinition<RefusedConnectionsFault> = {
  kind: 'refused-connections',
  family: 'links',
  summary: 'existing connections to the nodes are reset, and new ones are refused or closed immediately',
  source: 'managed database failovers; Kubernetes services with no ready endpoint; proxies with no backend',
  fields: [NODES_FIELD, flag('closes', 'new connections are accepted and then closed immediately')],
  needs: 'connections',
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  inWords({ nodes, closes = false }, namesOf) {
    const outcome = closes ? 'accepted and immediately closed, as if by a proxy with no backend' : 'refused';
    return `the connections to ${namesOf(nodes)} are reset, and new ones are ${outcome}`;
  },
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

/** Idle timeouts. `real` matches AWS NAT gateways, and exceeds common keepalive intervals (up to five minutes). */
export const IDLE_LIMITS = { real: 350 * SECOND, short: 500 * MILLISECOND } as const;

/**
 * Models a NAT gateway or firewall that drops idle connections. Real devices wait minutes, but most runs last only
 * seconds. Generated plans therefore also drop a connection after `IDLE_LIMITS.short`, if a fault-free run showed that
 * it would stay idle long enough for a real device to drop it.
 */
const idleDrop: FaultDefinition<IdleDropFault> = {
  kind: 'idle-drop',
  family: 'links',
  summary: 'a device between the nodes and their peers silently drops idle connections',
  source: 'NAT gateways and firewalls (RFC 5382, section 5; AWS: 350 seconds)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'nodes that opened the connections' },
    { name: 'peers', type: 'targets', description: 'nodes that accepted the connections' },
    { name: 'idleMicros', type: 'micros', description: 'minimum time since the last segment in either direction' },
    {
      name: 'resets',
      type: 'flag',
      default: false,
      description: 'sending on a dropped connection causes a reset',
      details: 'otherwise the data is silently discarded',
    },
  ],
  needs: 'connections',
  isMomentary: true,
  inWords: ({ nodes, peers, idleMicros }, namesOf) =>
    `a NAT silently drops connections from ${namesOf(nodes)} to ${namesOf(peers)} that have been idle for ` +
    `${formatDuration(idleMicros)}; TCP keepalive or heartbeats prevent this`,
  begin({ nodes, peers, idleMicros, resets = false }, _targets, world) {
    const idle = { peers: peers as readonly NodeId[], idleMicros, resets };
    for (const id of nodes as readonly NodeId[]) {
      const { isUp, nodeKind, state } = world.nodes[id]!;
      if (isUp && nodeKind.dropIdleConnections?.(state, idle) === true)
        world.results.tally.sometimes('effect/idle-drop');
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
