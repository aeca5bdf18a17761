/**
 * Draws the faults for `barkfs/swarm`. Faults that BarkFS isn't designed to tolerate are excluded or limited:
 *
 * - Monotonic clocks never jump, and only drift as much as leases allow (docs/internals/barkfs.md, Clocks).
 * - `rollback-disk`, `sync-lies`, `misdirected-write` and `misdirected-read` are excluded. They can restore an old
 *   replica with correct checksums and the current version.
 * - Only chunk servers lose durable data, because a master that loses its disk never rejoins. Every chunk keeps a good
 *   replica, except in the runs from `scattered-rot.ts`.
 * - A master's writes only survive a power loss `unordered` if there are others, and no operator replaces one.
 * - Checksums detect all corrupted messages.
 */
import { MILLISECOND, SECOND, type Fault, type FaultKind, type NodeId, type RandomStream } from '@barksim/authoring';
import {
  drawnKinds,
  drawSeries,
  drawSwarmFaults,
  pickSituations,
  shuffled,
  withSurvivors,
  type DrawFaults,
  type FaultBudget,
  type FaultDrawing,
  type Plan,
  type RandomStreams,
  type Situation,
  type SwarmExceptions,
  type WorldView,
} from '@barksim/authoring/protocols';
import { REPLICA_FILE_PREFIX, type BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import { newestMetadata } from '../masters.ts';
import { promisedCopies } from '../properties/models/excuses.ts';
import { findDurableReplica } from '../properties/models/replica-view.ts';
import { clusterOptions, type BarkfsSettings } from '../settings.ts';
import { BASE_DRIFT_PPM, MAX_DRIFT_PPM, QUIET_FROM_MICROS } from './draw-settings.ts';

function exceptionsFor(chunkServers: readonly NodeId[]): SwarmExceptions {
  return {
    'rollback-disk': false,
    'sync-lies': false,
    'misdirected-write': false,
    'misdirected-read': false,
    // `drawClockDrift` draws these faults instead, to keep the drift within the bound.
    'clock-drift': false,
    'wipe-disk': { frequency: 'often', servers: chunkServers },
    'bit-rot': { frequency: 'often', servers: chunkServers, draw: drawChunkRot },
    'call-fault': { frequency: 'often', draw: drawInterruptedHandler },
  };
}

export const SWARM_FAULT_KINDS: readonly FaultKind[] = [...drawnKinds(exceptionsFor([])), 'clock-drift'];

interface Cluster extends BarkfsOptions {
  readonly nodeCount: number;
}

const SITUATIONS: readonly Situation<Cluster>[] = [
  { name: 'clock-drift', ppm: 400_000, draw: drawClockDrift },
  { name: 'server-loss', ppm: 150_000, draw: drawServerLoss },
  { name: 'primary-isolation', ppm: 200_000, draw: drawPrimaryIsolation },
  {
    name: 'leader-isolation',
    ppm: 300_000,
    most: 3,
    suits: ({ masters }) => masters.length > 1,
    draw: drawLeaderIsolation,
  },
  { name: 'client-restarts', ppm: 200_000, draw: drawClientRestarts },
];

export function drawFaults(streams: RandomStreams, options: BarkfsOptions, nodeCount: number): Fault[] {
  const { masters, chunkServers } = options;
  const faults = drawSwarmFaults(streams, {
    nodeCount,
    servers: [...masters, ...chunkServers],
    roles: ['primary', 'secondary', 'leader'],
    endMicros: QUIET_FROM_MICROS,
    decisiveMicros: [options.roundTimeoutMicros, options.serverTimeoutMicros, options.leaseMicros],
    trustsMonotonicClocks: true,
    exceptions: exceptionsFor(chunkServers),
  });
  faults.push(...pickSituations(streams, SITUATIONS, { ...options, nodeCount }).flat());
  return faults.sort((left, right) => left.at - right.at);
}

/** Decides what survives each of the plan's power losses. */
export function withBarkfsSurvivors(streams: RandomStreams, plan: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const { masters, chunkServers } = clusterOptions(plan.settings);
  const servers = [...masters, ...chunkServers];
  const hasOperator = plan.settings.workloads.some(({ kind }) => kind === 'operator');
  return withSurvivors(streams, plan, {
    servers,
    unordered: masters.length > 1 && !hasOperator ? servers : chunkServers,
  });
}

/**
 * Stops a server in the middle of a handler. Half of the time, it also loses power soon after it restarts, because it
 * may have read a write at boot that isn't durable yet.
 */
function drawInterruptedHandler(drawing: FaultDrawing, drawDefault: Parameters<DrawFaults>[1]): readonly Fault[] {
  const { random, cluster, at, until } = drawing;
  if (random.chance(500_000)) return drawDefault(drawing);
  const nodes = [random.pick(cluster.servers)];
  const restartAt = at + Math.floor((until - at) / 2);
  const powerLossAt = Math.min(restartAt + random.int(1, 20 * MILLISECOND), until - 1);
  return [
    ...drawDefault({ random, cluster: { ...cluster, roles: [], servers: nodes }, at, until: restartAt }),
    { kind: 'crash', nodes, at: powerLossAt, until },
  ];
}

/**
 * Corrupts a server's replica data or its metadata, or makes any of its sectors unreadable. Metadata is only read at
 * boot, so corrupting it adds a restart.
 */
function drawChunkRot(drawing: FaultDrawing, drawDefault: Parameters<DrawFaults>[1]): readonly Fault[] {
  const { random, cluster, at, until } = drawing;
  const unreadable = drawDefault(drawing).filter((fault) => 'failsReads' in fault);
  if (unreadable.length > 0 && random.chance(400_000)) return unreadable;
  const node = random.pick(cluster.servers);
  if (random.chance(250_000)) {
    const restartAt = random.int(at, until - 1);
    return [
      { kind: 'bit-rot', node, cellPrefix: '', at },
      { kind: 'crash', nodes: [node], at: restartAt, until: restartAt + 1 },
    ];
  }
  const count = random.int(1, 6);
  // Without `until`, the corruption is permanent. With it, later reads return the correct data again.
  const end = random.chance(300_000) ? { until } : {};
  const instants = new Set(Array.from({ length: count }, () => random.int(at, until - 1)));
  return [...instants].map((instant) => ({
    kind: 'bit-rot',
    node,
    filePrefix: REPLICA_FILE_PREFIX,
    at: instant,
    ...end,
  }));
}

/** Cuts a primary off from the masters. Clients and other chunk servers still reach it. */
function drawPrimaryIsolation(random: RandomStream, { masters, leaseMicros }: BarkfsOptions): Fault[] {
  const at = random.int(SECOND, QUIET_FROM_MICROS - 2 * leaseMicros);
  const until = at + random.int(Math.floor(leaseMicros / 2), 2 * leaseMicros);
  return [{ kind: 'partition', groups: [['primary'], masters], at, until }];
}

/** Crashes a server permanently, if enough others remain for re-replication. */
function drawServerLoss(random: RandomStream, { chunkServers, replicationGoal }: BarkfsOptions): Fault[] {
  if (chunkServers.length <= replicationGoal) return [];
  return [{ kind: 'crash', at: random.int(SECOND, QUIET_FROM_MICROS - 1), nodes: [random.pick(chunkServers)] }];
}

/**
 * Cuts the leader off from the other masters. Clients and chunk servers can still reach it, even after a new leader is
 * elected.
 */
function drawLeaderIsolation(random: RandomStream, { masters }: BarkfsOptions): Fault[] {
  const at = random.int(500 * MILLISECOND, QUIET_FROM_MICROS - 2 * SECOND);
  return [{ kind: 'partition', groups: [['leader'], masters], at, until: at + random.int(300, 2_000) * MILLISECOND }];
}

/**
 * Restarts a client several times while the network replays its messages, so that the masters receive changes from its
 * earlier sessions (docs/internals/barkfs.md, Retries).
 */
function drawClientRestarts(random: RandomStream, { masters, chunkServers, nodeCount }: Cluster): Fault[] {
  const client = random.int(masters.length + chunkServers.length, nodeCount - 1);
  const from = random.int(SECOND, QUIET_FROM_MICROS - 3 * SECOND);
  const until = from + random.int(1_000, 3_000) * MILLISECOND;
  const afterMicros = random.pick([100, 400, 1_000]) * MILLISECOND;
  const times = { first: from, gap: [200, 1_000, MILLISECOND], endMicros: until } as const;
  return [
    { kind: 'duplication', ppm: 200_000, afterMicros, spreadMicros: afterMicros, from: [client], at: from, until },
    ...drawSeries(random, times, ({ at }) => [{ kind: 'kill', nodes: [client], at, until: at + 1 }]),
  ];
}

/** Draws at most one drift fault per node, because drifts add up and the total must stay within `MAX_DRIFT_PPM`. */
function drawClockDrift(random: RandomStream, { nodeCount }: Cluster): Fault[] {
  const maxPpm = MAX_DRIFT_PPM - BASE_DRIFT_PPM;
  const all = Array.from({ length: nodeCount }, (_, node) => node);
  if (random.chance(400_000)) {
    // All clocks have the maximum drift in one direction or the other.
    return all.map((node) => ({
      kind: 'clock-drift',
      at: 0,
      until: QUIET_FROM_MICROS,
      nodes: [node],
      driftPpm: random.pick([-maxPpm, maxPpm]),
    }));
  }
  return shuffled(random, all)
    .slice(0, random.int(1, 3))
    .map((node) => {
      const lengthMicros = random.int(SECOND, 8 * SECOND);
      const at = random.int(0, QUIET_FROM_MICROS - lengthMicros);
      const driftPpm = random.pick([-maxPpm, maxPpm, random.int(-maxPpm, maxPpm)]);
      return { kind: 'clock-drift', at, until: at + lengthMicros, nodes: [node], driftPpm };
    });
}

/** Restricts data loss to fewer chunk servers than the replication goal, and protects the last good replica. */
export function barkfsBudget(options: BarkfsOptions, mayDamageAllReplicas = false): FaultBudget {
  const { masters, chunkServers, replicationGoal } = options;
  if (mayDamageAllReplicas) return { limits: [{ nodes: masters, mostDamaged: 0 }] };
  return {
    limits: [
      { nodes: chunkServers, mostDamaged: replicationGoal - 1 },
      { nodes: masters, mostDamaged: 0 },
    ],
    losesLastCopy: (view, damaged) => losesLastReplica(view, damaged, options),
  };
}

/**
 * Whether any chunk would have all its current replicas on damaged servers. Ignores a chunk if BarkFS guarantees it
 * more copies than there are damaged servers, since losing that chunk would be a bug.
 */
function losesLastReplica(view: WorldView, damaged: readonly NodeId[], options: BarkfsOptions): boolean {
  const { chunkServers } = options;
  const metadata = newestMetadata(view, options);
  for (const chunk of metadata.chunks.values()) {
    const { handle, version } = chunk;
    if (damaged.length < promisedCopies(options, chunk)) continue;
    const holders = chunkServers.filter((server) => {
      const stored = findDurableReplica(view, server, handle);
      return stored !== undefined && stored.version >= version;
    });
    if (holders.length > 0 && holders.every((server) => damaged.includes(server))) return true;
  }
  return false;
}
