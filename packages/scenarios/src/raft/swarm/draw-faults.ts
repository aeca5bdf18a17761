/**
 * Draws the faults of a swarm run, and limits how many disks they may damage. These are left out:
 *
 * - `rollback-disk`, `sync-lies`: Raft does not tolerate them. One node that forgets a vote or an acknowledged entry
 *   can cause the loss of a committed entry, even in a cluster of three.
 * - `misdirected-write`: the cell that should have been written keeps its previous value, which has a valid checksum.
 * - `reordered-writes`, `sync-fails`: only drawn if nodes wait for durable snapshots before they compact the log, and
 *   if the membership does not change. Otherwise Raft relies on writes becoming durable in order. These faults may
 *   leave a gap in the log, and the node then takes no part in elections until its log is repaired. They affect only a
 *   minority.
 * - Message corruption that evades the checksum.
 */
import { MILLISECOND, type Fault } from '@barksim/authoring';
import {
  drawnKinds,
  drawSwarmFaults,
  type DrawFaults,
  type FaultBudget,
  type FaultDrawing,
  type RandomStreams,
  type SwarmExceptions,
} from '@barksim/authoring/protocols';
import { ENTRIES_LOG, HARD_STATE_CELL, IDENTITY_CELL, SNAPSHOT_CELL } from '@barksim/barkfs-nodes/raft';
import { NEXT_VERSION } from '../cluster.ts';
import type { RaftSettings } from '../settings.ts';
import { FAULTS_END_MICROS } from '../settings.ts';

const EXCEPTIONS: SwarmExceptions = {
  'rollback-disk': false,
  'sync-lies': false,
  'misdirected-write': false,
  'bit-rot': { draw: drawRotInCellOrLog },
  'misdirected-read': { draw: drawMisdirectedCells },
};

/** For servers without a limited capacity. */
const WITHOUT_LOAD: SwarmExceptions = { 'slow-service': false, 'lost-workers': false };

/** For clusters that need durable writes to keep their order. */
const ORDERED_DISKS: SwarmExceptions = { 'reordered-writes': false, 'sync-fails': false };

/** For all other clusters. A disk reorders writes until all faults end. */
const UNORDERED_DISKS: SwarmExceptions = {
  'reordered-writes': {
    frequency: 'often',
    draw: onUnorderedDisk((drawing, draw) => draw({ ...drawing, until: drawing.cluster.endMicros })),
  },
  'sync-fails': { frequency: 'often', draw: onUnorderedDisk((drawing, draw) => draw(drawing)) },
};

export const SWARM_FAULT_KINDS = drawnKinds(EXCEPTIONS);

/** Five of seven role-based targets are the leader. */
const ROLES = ['leader', 'leader', 'leader', 'leader', 'leader', 'best-follower', 'worst-follower'];

export function drawFaults(streams: RandomStreams, settings: RaftSettings): Fault[] {
  const { clusterSize, electionTimeoutMinMicros, electionTimeoutMaxMicros, readMode } = settings.raft;
  return drawSwarmFaults(streams, {
    nodeCount: clusterSize + settings.clientCount,
    servers: serversOf(settings),
    roles: ROLES,
    endMicros: FAULTS_END_MICROS,
    decisiveMicros: [electionTimeoutMinMicros, electionTimeoutMaxMicros],
    trustsMonotonicClocks: readMode === 'lease',
    versions: [NEXT_VERSION],
    exceptions: {
      ...EXCEPTIONS,
      ...(settings.capacity === undefined ? WITHOUT_LOAD : {}),
      ...(settings.raft.awaitsDurableSnapshots && settings.operators.length === 0 ? UNORDERED_DISKS : ORDERED_DISKS),
    },
  });
}

/** Draws the fault for a server in the first minority. All other disks keep writes in order during the whole run. */
function onUnorderedDisk(draw: DrawFaults): DrawFaults {
  return (drawing, drawDefault) => {
    const { random, cluster } = drawing;
    const minority = cluster.servers.slice(0, (cluster.servers.length - 1) >> 1);
    const changed = { ...cluster, roles: [], servers: [random.pick(minority)] };
    return draw({ ...drawing, cluster: changed }, drawDefault);
  };
}

/**
 * Limits how many servers may have a damaged disk in one run. A node that loses its disk never returns to the cluster.
 *
 * - Usually a minority of the voters may be damaged. If nodes wait for durable snapshots, it is the minority whose writes
 *   may also be reordered.
 * - If the membership changes, one server may be damaged. It may be the only voter left, and the progress deadlines do
 *   not apply then (`deadlines.ts`).
 * - If the first configuration has two voters, none may be damaged: the other voter could not commit anything.
 */
export function raftBudget(settings: RaftSettings): FaultBudget {
  const servers = serversOf(settings);
  const voters = settings.raft.clusterSize - settings.raft.spareCount;
  if (settings.operators.length > 0) return { limits: [{ nodes: servers, mostDamaged: voters > 2 ? 1 : 0 }] };
  const minority = { nodes: servers.slice(0, voters), mostDamaged: (voters - 1) >> 1 };
  return {
    limits: settings.raft.awaitsDurableSnapshots
      ? [{ nodes: servers.slice(minority.mostDamaged, voters), mostDamaged: 0 }]
      : [minority],
  };
}

function serversOf({ raft }: RaftSettings): number[] {
  return Array.from({ length: raft.clusterSize }, (_, node) => node);
}

/** Corrupts a cell, or an entry of the log. Nodes detect both at boot, so a node with a corrupt entry also crashes. */
function drawRotInCellOrLog(drawing: FaultDrawing, drawDefault: Parameters<DrawFaults>[1]): readonly Fault[] {
  const { random, cluster, at, until } = drawing;
  if (random.chance(400_000)) return drawDefault(drawing).map((fault) => ({ ...fault, cellPrefix: 'raft/' }) as Fault);
  const node = random.pick(cluster.servers);
  const crashesAt = Math.min(random.int(at, until - 1), cluster.endMicros - 2);
  const bootsAt = Math.min(crashesAt + random.int(1, 300 * MILLISECOND), cluster.endMicros - 1);
  return [
    {
      kind: 'bit-rot',
      node,
      logPrefix: ENTRIES_LOG,
      hitsEnd: random.chance(500_000),
      at,
      until: Math.max(until, bootsAt + 1),
    },
    { kind: 'crash', nodes: [node], at: crashesAt, until: bootsAt },
  ];
}

/** Also crashes the node, because cells are read at boot. */
function drawMisdirectedCells({ random, cluster, at, until }: FaultDrawing): readonly Fault[] {
  const nodes = [random.pick(cluster.servers)];
  const prefix = random.pick([HARD_STATE_CELL, SNAPSHOT_CELL, IDENTITY_CELL]);
  return [
    { kind: 'misdirected-read', nodes, ppm: random.pick([300_000, 1_000_000]), prefix, at, until },
    { kind: 'crash', nodes, at, until: at + Math.floor((until - at) / 2) },
  ];
}
