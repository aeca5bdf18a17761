/** Generators for faults that stop a node or slow it down. */
import { MILLISECOND, shuffled, USUAL_GRACE, type NodeId, type Target } from '@barksim/sim-core';
import { drawNode, drawNodes, drawServerId, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

export const PROCESSES: Generators = {
  crash: { frequency: 'often', drawFields: (drawing) => ({ nodes: drawNodesOrAllServers(drawing) }) },
  kill: {
    drawFields(drawing) {
      const writesBack = drawing.random.chance(300_000) ? { writesBack: true } : {};
      return { nodes: drawNodesOrAllServers(drawing), ...writesBack };
    },
  },
  restart: { drawFields: (drawing) => ({ nodes: drawNodesOrAllServers(drawing), loss: drawLoss(drawing) }) },
  'crash-and-wipe': { drawFields: (drawing) => ({ nodes: [drawServerId(drawing)] }) },
  // Without a profile of the calls, stop a node in the middle of whatever it does next.
  'call-fault': {
    isOptional: true,
    drawFields({ random, cluster, at, until }) {
      const nodes = [random.pick([...cluster.roles, ...cluster.servers])];
      const action = random.pick(['kill', 'crash'] as const);
      return { nodes, action, occurrence: random.pick([1, 1, 2, 3, 7]), durationMicros: until - at };
    },
  },
  'correlated-crash': {
    drawFields(drawing) {
      const { random, at, until, cluster } = drawing;
      const nodes = cluster.servers.filter(() => random.chance(700_000));
      if (nodes.length === 0) nodes.push(...cluster.servers);
      const spreadMicros = Math.min(random.pick([1, 20, 300]) * MILLISECOND, Math.floor((until - at) / 2));
      return { nodes, spreadMicros, loss: drawLoss(drawing) };
    },
  },
  'boot-loop': {
    drawFields(drawing) {
      const { random } = drawing;
      const crashes = random.int(2, 8);
      const upMicros = random.pick([1, 30, 200]) * MILLISECOND;
      const downMicros = random.pick([1, 30, 200]) * MILLISECOND;
      const nodes = drawNodes(drawing);
      return { nodes, crashes, upMicros, downMicros, loss: drawLoss(drawing) };
    },
  },
  'restart-as': {
    drawFields(drawing) {
      const { random, cluster } = drawing;
      const nodes = [drawServerId(drawing)];
      const version = random.pick(cluster.versions ?? []);
      return { nodes, version, loss: drawLoss(drawing) };
    },
  },
  deploy: {
    frequency: 'often',
    draw({ random, cluster, at }) {
      const { endMicros, deployed = [{ nodes: cluster.servers, versions: [] }] } = cluster;
      if (deployed.length === 0) return [];
      const { nodes, versions } = random.pick(deployed);
      // A correct program may need its full grace period, so grant as much of it as the run allows.
      const graceMicros = Math.min(USUAL_GRACE, Math.floor(endMicros / 2));
      const latest = Math.floor(((endMicros - graceMicros) * 3) / 4);
      return [
        {
          kind: 'deploy',
          nodes: random.chance(200_000) ? [random.pick(nodes)] : nodes,
          graceMicros,
          ...(random.chance(500_000) && { changesAddress: true }),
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
    drawFields: (drawing) => ({ nodes: drawNodes(drawing), handlerMicros: drawing.random.pick([200, 2_000, 15_000]) }),
  },
  'gray-failure': {
    drawFields(drawing) {
      const from = drawing.random.chance(500_000) ? { from: [drawNode(drawing)] } : {};
      const atEnd = drawing.random.pick(['released', 'dropped'] as const);
      return { nodes: drawNodes(drawing), ...from, atEnd };
    },
  },
  'lost-workers': {
    frequency: 'often',
    drawFields: (drawing) => ({ nodes: drawLoadedServers(drawing), workers: drawing.random.int(1, 4) }),
  },
  // Work that starts during the fault stays slow, so the slowdown is capped to let it finish before the run ends.
  'slow-service': {
    frequency: 'often',
    drawFields(drawing) {
      const nodes = drawLoadedServers(drawing);
      return { nodes, percent: drawing.random.pick([200, 500, 2_000]) };
    },
  },
};

function drawLoss({ random }: FaultDrawing): 'process' | 'power' {
  return random.pick(['process', 'power']);
}

/** Picks one node, or occasionally several nodes or all servers. */
function drawNodesOrAllServers(drawing: FaultDrawing): Target[] {
  return drawing.random.chance(100_000) ? [...drawing.cluster.servers] : drawNodes(drawing);
}

function drawLoadedServers({ random, cluster }: FaultDrawing): NodeId[] {
  const nodes = cluster.servers.filter(() => random.chance(400_000));
  return nodes.length > 0 ? nodes : [random.pick(cluster.servers)];
}
