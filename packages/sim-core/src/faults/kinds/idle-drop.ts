/**
 * A NAT gateway or a firewall forgets idle connections. Real devices do so after minutes, and most runs last seconds. A
 * swarm therefore uses a short limit too, but only for connections that are known to stay idle beyond the real one.
 */
import type { Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';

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

export const idleDrop: FaultDefinition<IdleDropFault> = {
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
  frequency: 'often',
  draw({ random, cluster: { servers, paths = [{ node: servers[0]!, peers: servers, staysIdle: true }] }, at }) {
    const isReal = at > IDLE_LIMITS.real;
    const candidates = paths.filter(({ staysIdle }) => staysIdle || isReal);
    if (candidates.length === 0) return [];
    const { node, peers } = random.pick(candidates);
    const idleMicros = isReal ? IDLE_LIMITS.real : IDLE_LIMITS.short;
    return [
      { kind: 'idle-drop', nodes: [node], peers, idleMicros, ...(random.chance(300_000) && { resets: true }), at },
    ];
  },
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
