/** Generators for partitions, link faults and connection faults. */
import {
  IDLE_LIMITS,
  MILLISECOND,
  shuffled,
  type DelayShape,
  type Fault,
  type Micros,
  type NodeId,
  type RandomStream,
  type Target,
} from '@barksim/sim-core';
import type { FaultDrawing } from './drawing.ts';
import { allNodes, drawEveryNode, drawNode, drawNodes, drawServerId, repeatWindow } from './drawing.ts';
import type { Generators } from './generator.ts';

const PARTITIONS: Generators = {
  partition: {
    frequency: 'often',
    drawFields(drawing) {
      const { random, cluster } = drawing;
      const everyNode = drawEveryNode(drawing);
      const side: Target[] = cluster.roles.length > 0 && random.chance(400_000) ? [random.pick(cluster.roles)] : [];
      for (const node of everyNode) if (random.chance(side.length === 1 ? 250_000 : 500_000)) side.push(node);
      const othersJoin = random.chance(200_000) ? { othersJoin: random.int(0, 1) } : {};
      return { groups: [side, everyNode], ...othersJoin, ...drawPartitionWindow(drawing) };
    },
  },
  isolation: {
    drawFields(drawing) {
      const { random, cluster } = drawing;
      const clients = allNodes(cluster).filter((node) => !cluster.servers.includes(node));
      const except = clients.length > 0 && random.chance(300_000) ? { except: clients } : {};
      return { nodes: drawNodes(drawing), ...except, ...drawPartitionWindow(drawing) };
    },
  },
  'one-way-partition': {
    frequency: 'often',
    drawFields(drawing) {
      const from = drawing.random.chance(300_000) ? [] : drawNodes(drawing);
      const to = from.length > 0 && drawing.random.chance(400_000) ? [] : drawNodes(drawing);
      return { from, to, ...drawPartitionWindow(mayLinger(drawing), 300_000) };
    },
  },
  'partial-partition': {
    frequency: 'often',
    drawFields(drawing) {
      const shaped = drawing.random.chance(750_000) ? drawShapedPairs(drawing) : [];
      return { pairs: shaped.length > 0 ? shaped : drawAnyPairs(drawing), ...drawPartitionWindow(mayLinger(drawing)) };
    },
  },
};

/**
 * Often extends a partition that leaves the nodes partly connected. Most of their bugs only appear once several
 * timeouts in a row have made the nodes disagree about who is alive.
 */
function mayLinger(drawing: FaultDrawing): FaultDrawing {
  const { random, cluster, until } = drawing;
  return random.chance(400_000) ? { ...drawing, until: random.int(until, cluster.endMicros) } : drawing;
}

/** Whether the nodes at two positions in a list are cut off from each other. `one` is less than `other`. */
type Shape = (one: number, other: number, count: number) => boolean;

const SHAPES: readonly Shape[] = [
  // A bridge: only the first node reaches both halves (Jepsen: the bridge nemesis).
  (one, other) => one > 0 && (other - one) % 2 === 1,
  // A chain: each node only reaches its neighbors (Ng, Haridi and Carbone, Omni-Paxos, EuroSys 2023).
  (one, other) => other - one > 1,
  // A ring (Jepsen: partition-majorities-ring).
  (one, other, count) => other - one > 1 && other - one < count - 1,
];

/** The number of pairs grows quadratically, so a shape only covers a part of a large cluster. */
const MAX_SHAPED_NODES = 9;

/** Returns the pairs that form a bridge, chain or ring. The list is empty if there are too few nodes. */
function drawShapedPairs(drawing: FaultDrawing): [NodeId, NodeId][] {
  const nodes = shuffled(drawing.random, drawEveryNode(drawing)).slice(0, MAX_SHAPED_NODES);
  const isCut = drawing.random.pick(SHAPES);
  return nodes.flatMap((node, one) =>
    nodes
      .filter((_, other) => one < other && isCut(one, other, nodes.length))
      .map((peer): [NodeId, NodeId] => [node, peer]),
  );
}

function drawAnyPairs(drawing: FaultDrawing): [Target, Target][] {
  return Array.from({ length: drawing.random.int(1, 4) }, () => {
    const node = drawNode(drawing);
    const server = drawServerId(drawing);
    const { servers } = drawing.cluster;
    const nodes = servers.length > 1 ? servers : allNodes(drawing.cluster);
    return [node === server ? nodes[(nodes.indexOf(server) + 1) % nodes.length]! : node, server];
  });
}

/** Picks the options common to all partitions. Some partitions heal link by link, starting halfway to `until`. */
function drawPartitionWindow({ random, at, until }: FaultDrawing, holdPpm = 150_000) {
  const hold = random.chance(holdPpm) ? { hold: true } : {};
  if (!random.chance(200_000)) return { at, until, ...hold };
  const healSpreadMicros = Math.floor((until - at) / 2);
  return { at, until: until - healSpreadMicros, healSpreadMicros, ...hold };
}

const DRAWN_SHAPES = [
  { kind: 'uniform', minMicros: MILLISECOND, maxMicros: 100 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: MILLISECOND, maxMicros: 800 * MILLISECOND },
  { kind: 'exponential', minMicros: MILLISECOND, meanMicros: 50 * MILLISECOND, maxMicros: 500 * MILLISECOND },
] as const satisfies readonly DelayShape[];

const LINKS: Generators = {
  loss: {
    frequency: 'often',
    draw(drawing) {
      const { random, at, until } = drawing;
      if (random.chance(150_000)) return drawFlapping(drawing);
      const rates = random.chance(180_000)
        ? { ppm: random.pick([20_000, 100_000]), burstPpm: random.pick([700_000, 950_000]) }
        : { ppm: random.pick([50_000, 300_000, 800_000]) };
      return [{ kind: 'loss', ...rates, ...drawLinks(drawing), at, until }];
    },
  },
  // Only draw corruption that checksums detect, because protocols don't promise to survive any other.
  corruption: { drawFields: onLinks((random) => ({ ppm: random.pick([20_000, 200_000]) })) },
  duplication: {
    frequency: 'often',
    drawFields(drawing) {
      const { random } = drawing;
      const links = drawLinks(drawing);
      if (random.chance(200_000)) {
        // These copies arrive in a later term or lease.
        const { delayMicros, until } = fitDelay(drawing, random.pick([30, 300, 1_200]) * MILLISECOND);
        const spreadMicros = Math.floor(delayMicros / 3);
        const ppm = random.pick([30_000, 300_000]);
        return { ppm, afterMicros: delayMicros - spreadMicros, spreadMicros, until, ...links };
      }
      const { delayMicros, until } = fitDelay(drawing, random.pick([1, 30, 300, 1_500]) * MILLISECOND);
      return { ppm: random.pick([50_000, 300_000, 1_000_000]), spreadMicros: delayMicros, until, ...links };
    },
  },
  reorder: {
    frequency: 'often',
    drawFields(drawing) {
      const { random } = drawing;
      const { delayMicros, until } = fitDelay(drawing, random.pick([5, 50, 200, 1_000]) * MILLISECOND);
      return { ppm: random.pick([50_000, 300_000, 800_000]), windowMicros: delayMicros, until, ...drawLinks(drawing) };
    },
  },
  'slow-link': {
    frequency: 'often',
    drawFields(drawing) {
      const { random, cluster, until } = drawing;
      const delay = random.pick(DRAWN_SHAPES);
      if (random.chance(180_000) && until + delay.maxMicros <= cluster.endMicros)
        return { delay, ...drawLinks(drawing) };
      return {
        extraMicros: random.int(MILLISECOND, 200 * MILLISECOND),
        microsPerKilobyte: random.chance(300_000) ? random.pick([10, 200]) * MILLISECOND : 0,
        ...drawLinks(drawing),
      };
    },
  },
  bandwidth: {
    drawFields: onLinks((random) => {
      const bytesPerSecond = random.pick([2_000, 10_000, 50_000]);
      const drop = random.pick(['newest', 'oldest', 'random'] as const);
      return { bytesPerSecond, queueMessages: random.pick([3, 20, 200]), drop };
    }),
  },
  'late-delivery': {
    frequency: 'often',
    draw(drawing) {
      const { random, cluster, at } = drawing;
      if (cluster.allowsKills === true && random.chance(300_000)) return drawStaleReplies(drawing);
      const nodes = random.chance(500_000) ? drawEveryNode(drawing) : drawNodes(drawing);
      const ppm = random.pick([10_000, 50_000, 200_000]);
      // The fault must last long enough for other faults to change the receivers' state.
      const until = random.int(drawing.until, cluster.endMicros);
      return [{ kind: 'late-delivery', nodes, ppm, changes: random.pick([1, 1, 2, 3]), at, until }];
    },
  },
};

/** Often only one server sends requests, so a run tries several. Boots are slow, so it doesn't try a whole cluster. */
const MAX_STALE_RECEIVERS = 3;

/**
 * Restarts servers, and delivers some of their old messages at the same uptime as before. A program tends to repeat
 * itself after a boot, so that's when it reuses an id and may accept a stale reply (Birrell and Nelson, TOCS 1984).
 */
function drawStaleReplies({ random, cluster }: FaultDrawing): Fault[] {
  const nodes = shuffled(random, cluster.servers).slice(0, MAX_STALE_RECEIVERS);
  const kills = nodes.map((node): Fault => {
    // The second boot must last as long as the first.
    const at = random.int(1, Math.floor(cluster.endMicros / 2));
    return { kind: 'kill', nodes: [node], at, until: at + 1 };
  });
  return [{ kind: 'late-delivery', nodes, ppm: 200_000, keepsUptime: true, at: 0, until: cluster.endMicros }, ...kills];
}

/** Takes links down several times in a row (Gill et al., Understanding Network Failures in Data Centers, 2011). */
function drawFlapping(drawing: FaultDrawing): Fault[] {
  const { random } = drawing;
  const periodMicros = random.pick([10, 100, 600]) * MILLISECOND;
  const lengthMicros = (periodMicros * random.pick([2, 5, 8])) / 10;
  const nodes = drawNodes(drawing);
  const windows = repeatWindow(drawing, { lengthMicros, gapMicros: periodMicros - lengthMicros, most: 8 });
  const directions = random.chance(330_000) ? [{}] : [{ from: nodes }, { to: nodes }];
  return windows.flatMap((window) =>
    directions.map((links): Fault => ({ kind: 'loss', ppm: 1_000_000, ...links, ...window })),
  );
}

/** Shortens a delay and its fault, so that the last delayed message arrives before all faults have ended. */
function fitDelay({ cluster: { endMicros }, at, until }: FaultDrawing, wantedMicros: Micros) {
  const delayMicros = Math.min(wantedMicros, Math.floor((endMicros - at) / 2));
  return { delayMicros, until: Math.min(until, endMicros - delayMicros) };
}

/** Wraps a fault generator to also pick the affected links. */
function onLinks<Fields>(drawFields: (random: RandomStream) => Fields): (drawing: FaultDrawing) => Fields {
  return (drawing) => ({ ...drawFields(drawing.random), ...drawLinks(drawing) });
}

/** Picks all links, or those from or to some nodes. */
function drawLinks(drawing: FaultDrawing): { from?: Target[]; to?: Target[] } {
  const selection = drawing.random.int(0, 2);
  return selection === 0 ? {} : { [selection === 1 ? 'from' : 'to']: drawNodes(drawing) };
}

const CONNECTIONS: Generators = {
  'connection-reset': {
    frequency: 'often',
    drawFields(drawing) {
      const nodes = drawNodes(drawing);
      const closes = drawing.random.chance(500_000) ? { closes: true } : {};
      return { nodes, ...closes };
    },
  },
  'refused-connections': { drawFields: (drawing) => ({ nodes: drawNodes(drawing) }) },
  'idle-drop': {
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
  },
  'dns-failure': { drawFields: (drawing) => ({ nodes: drawNodes(drawing) }) },
};

export const NETWORK: Generators = { ...PARTITIONS, ...LINKS, ...CONNECTIONS };
