/** Generators for faults that stop a node or slow it down. */
import {
  MILLISECOND,
  ORIGINAL_VERSION,
  shuffled,
  USUAL_GRACE,
  type Fault,
  type FaultWindow,
  type NodeId,
  type Target,
} from '@barksim/sim-core';
import { drawNode, drawNodes, drawServerId, repeatWindow, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

export const PROCESSES: Generators = {
  crash: {
    frequency: 'often',
    draw: (drawing) => drawOutages(drawing).map((outage) => ({ kind: 'crash', ...outage })),
  },
  kill: {
    frequency: 'often',
    draw(drawing) {
      const { random, cluster } = drawing;
      if ((cluster.versions?.length ?? 0) > 0 && random.chance(200_000)) return drawUpgrade(drawing);
      const writesBack = random.chance(300_000) ? { writesBack: true } : {};
      return drawOutages(drawing).map((outage) => ({ kind: 'kill', ...writesBack, ...outage }));
    },
  },
  // Without a profile of the calls, stop a node in the middle of whatever it does next.
  'call-fault': {
    isOptional: true,
    drawFields({ random, cluster, at, until }) {
      const nodes = [random.pick([...cluster.roles, ...cluster.servers])];
      const action = random.pick(['kill', 'crash'] as const);
      return { nodes, action, occurrence: random.pick([1, 1, 2, 3, 7]), durationMicros: until - at };
    },
  },
  deploy: {
    frequency: 'often',
    draw({ random, cluster, at }) {
      const { endMicros, deployed = [{ nodes: cluster.servers, versions: [] }] } = cluster;
      if (deployed.length === 0) return [];
      const { nodes, versions } = random.pick(deployed);
      const mayMove = !nodes.some((node) => cluster.fixedAddresses?.includes(node));
      // A correct program may need its full grace period, so grant as much of it as the run allows.
      const graceMicros = Math.min(USUAL_GRACE, Math.floor(endMicros / 2));
      const latest = Math.floor(((endMicros - graceMicros) * 3) / 4);
      return [
        {
          kind: 'deploy',
          nodes: random.chance(200_000) ? [random.pick(nodes)] : nodes,
          graceMicros,
          ...(random.chance(500_000) && mayMove && { changesAddress: true }),
          ...(versions.length > 0 && random.chance(700_000) && { version: random.pick(versions) }),
          at: at <= latest ? at : random.int(0, latest),
          until: endMicros,
        },
      ];
    },
  },
  'lost-member': {
    frequency: 'often',
    isOptional: true,
    isDrawnOnce: true,
    draw({ random, cluster: { losable }, at }) {
      if (losable === undefined) return [];
      const nodes = shuffled(random, random.pick(losable.groups)).slice(0, losable.count);
      return [{ kind: 'lost-member', nodes, at }];
    },
  },
  pause: { frequency: 'often', drawFields: (drawing) => ({ nodes: drawNodes(drawing) }) },
  'slow-node': {
    drawFields(drawing) {
      const { random, cluster } = drawing;
      // Work that starts during the fault stays slow, so the slowdown is capped to let it finish before the run ends.
      if (cluster.hasCapacity === true && random.chance(800_000))
        return { nodes: drawServerShare(drawing, 400_000), percent: random.pick([200, 500, 2_000]) };
      return { nodes: drawNodes(drawing), handlerMicros: random.pick([200, 2_000, 15_000]) };
    },
  },
  'gray-failure': {
    drawFields(drawing) {
      const from = drawing.random.chance(500_000) ? { from: [drawNode(drawing)] } : {};
      const atEnd = drawing.random.pick(['released', 'dropped'] as const);
      return { nodes: drawNodes(drawing), ...from, atEnd };
    },
  },
};

interface Outage extends FaultWindow {
  readonly nodes: readonly Target[];
}

/** Picks which nodes go down, and when. Hosted programs are slow to boot, so they always get a single outage. */
function drawOutages(drawing: FaultDrawing): Outage[] {
  const { random, cluster, at, until } = drawing;
  const bootsSlowly = cluster.nodeKinds?.some(({ eventCost }) => eventCost > 1) === true;
  if (!bootsSlowly && random.chance(400_000))
    return random.pick([drawQuickRestart, drawCorrelatedOutages, drawBootLoop])(drawing);
  return [{ nodes: drawNodesOrAllServers(drawing), at, until }];
}

/** The nodes are back before the others can notice (Ongaro, Consensus: Bridging Theory and Practice, 3.8). */
function drawQuickRestart(drawing: FaultDrawing): Outage[] {
  return [{ nodes: drawNodesOrAllServers(drawing), at: drawing.at, until: drawing.at + 1 }];
}

/** Most servers go down in quick succession, and come back together (Ford et al., OSDI 2010). */
function drawCorrelatedOutages(drawing: FaultDrawing): Outage[] {
  const { random, at, until } = drawing;
  const spreadMicros = Math.min(random.pick([1, 20, 300]) * MILLISECOND, Math.floor((until - at) / 2));
  return drawServerShare(drawing, 700_000).map((node) => ({
    nodes: [node],
    at: at + random.int(0, spreadMicros),
    until,
  }));
}

/** The nodes go down repeatedly, each time shortly after they boot (Kubernetes: CrashLoopBackOff). */
function drawBootLoop(drawing: FaultDrawing): Outage[] {
  const { random, cluster } = drawing;
  // A role would move on to another node after the first outage.
  const nodes = drawNodes({ ...drawing, cluster: { ...cluster, roles: [] } });
  const lengthMicros = random.pick([1, 30, 200]) * MILLISECOND;
  const gapMicros = random.pick([1, 30, 200]) * MILLISECOND;
  return repeatWindow(drawing, { lengthMicros, gapMicros, most: random.int(2, 8) }).map((window) => ({
    nodes,
    ...window,
  }));
}

/** Restarts a server with another version, and later rolls it back, so that each version reads the other's data. */
function drawUpgrade(drawing: FaultDrawing): Fault[] {
  const { random, cluster, at, until } = drawing;
  const nodes = [drawServerId(drawing)];
  return [
    { kind: 'kill', nodes, version: random.pick(cluster.versions!), at, until: at + 1 },
    { kind: 'kill', nodes, version: ORIGINAL_VERSION, at: until - 1, until },
  ];
}

/** Picks one node, or occasionally several nodes or all servers. */
function drawNodesOrAllServers(drawing: FaultDrawing): Target[] {
  return drawing.random.chance(100_000) ? [...drawing.cluster.servers] : drawNodes(drawing);
}

/** Picks each server with the given probability, and at least one. */
function drawServerShare({ random, cluster }: FaultDrawing, ppm: number): NodeId[] {
  const nodes = cluster.servers.filter(() => random.chance(ppm));
  return nodes.length > 0 ? nodes : [random.pick(cluster.servers)];
}
