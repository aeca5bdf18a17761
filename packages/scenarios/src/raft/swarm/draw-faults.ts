/**
 * Generates a Raft run's random faults, and limits how many disks they can damage. Some faults are excluded or
 * restricted:
 *
 * - `rollback-disk` and `sync-lies` are excluded because Raft doesn't tolerate them. A committed entry can be lost if
 *   just one node forgets a vote or an acknowledged entry.
 * - `misdirected-write` is excluded because it's undetectable: the intended cell keeps its old value and a valid
 *   checksum. The same goes for message corruption that evades the checksum.
 * - `sync-fails`, and power losses whose writes survive `unordered`, only happen if the membership is fixed and nodes
 *   wait for a snapshot to be durable before compacting the log. In other runs, Raft relies on writes becoming durable
 *   in order. These faults are limited to a minority, because a failed sync can leave a gap in a node's log, which
 *   keeps it out of elections until the log is repaired.
 */
import { MILLISECOND, type Fault } from '@barksim/authoring';
import {
  drawnKinds,
  drawSwarmFaults,
  withSurvivors,
  type DrawFaults,
  type FaultBudget,
  type FaultDrawing,
  type Plan,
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
  'call-fault': {},
  'bit-rot': { frequency: 'often', draw: drawRotInLog },
  'misdirected-read': { draw: drawMisdirectedCells },
};

export const SWARM_FAULT_KINDS = drawnKinds(EXCEPTIONS);

/** The roles that faults target, weighted toward the leader. */
const ROLES = ['leader', 'leader', 'leader', 'leader', 'leader', 'best-follower', 'worst-follower'];

export function drawFaults(streams: RandomStreams, settings: RaftSettings): Fault[] {
  const { clusterSize, electionTimeoutMinMicros, electionTimeoutMaxMicros, readMode } = settings.raft;
  const unordered = unorderedServersOf(settings);
  const hasCapacity = settings.capacity !== undefined;
  // A node can't boot while one of its cells is corrupt, which would keep it from repairing its log.
  const hitsCells = streams.stream('plan/rot').chance(400_000);
  return drawSwarmFaults(streams, {
    nodeCount: clusterSize + settings.clientCount,
    servers: serversOf(settings),
    roles: ROLES,
    endMicros: FAULTS_END_MICROS,
    decisiveMicros: [electionTimeoutMinMicros, electionTimeoutMaxMicros],
    trustsMonotonicClocks: readMode === 'lease',
    versions: [NEXT_VERSION],
    hasCapacity,
    exceptions: {
      ...EXCEPTIONS,
      ...(hitsCells && { 'bit-rot': { frequency: 'often', draw: drawRotInCell } }),
      'slow-node': { frequency: hasCapacity ? 'often' : 'rarely' },
      'sync-fails': unordered.length > 0 && { frequency: 'often', servers: unordered },
    },
  });
}

/** Decides what survives each of the plan's power losses. */
export function withRaftSurvivors(streams: RandomStreams, plan: Plan<RaftSettings>): Plan<RaftSettings> {
  const { settings } = plan;
  return withSurvivors(streams, plan, { servers: serversOf(settings), unordered: unorderedServersOf(settings) });
}

/** Returns the minority of servers whose writes may become durable out of order, if the cluster tolerates that. */
export function unorderedServersOf(settings: RaftSettings): number[] {
  const { raft, operators } = settings;
  const isTolerated = raft.awaitsDurableSnapshots && operators.length === 0;
  return isTolerated ? serversOf(settings).slice(0, (raft.clusterSize - 1) >> 1) : [];
}

/**
 * Limits how many servers may have a damaged disk in one run. A node that loses its disk never returns to the cluster.
 *
 * - Usually, any minority of the voters can be damaged.
 * - With `awaitsDurableSnapshots`, a fixed minority may also have its disk writes reordered (`unorderedServersOf`).
 *   No other voter can then be damaged, so that a majority stays intact.
 * - If the membership changes, one server can be damaged. If it ends up as the only voter, the progress deadlines don't
 *   apply (see `deadlines.ts`).
 * - If the cluster starts with two voters, no server can be damaged, because the remaining voter couldn't commit.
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

/** Corrupts Raft metadata, such as the term or the snapshot. */
function drawRotInCell(drawing: FaultDrawing, drawDefault: Parameters<DrawFaults>[1]): readonly Fault[] {
  return drawDefault(drawing).map((fault) => ('failsReads' in fault ? fault : { ...fault, cellPrefix: 'raft/' }));
}

/** Corrupts a log entry permanently, and restarts the node, which only reads its log at boot. */
function drawRotInLog({ random, cluster, at, until }: FaultDrawing): readonly Fault[] {
  const node = random.pick(cluster.servers);
  const crashesAt = Math.min(random.int(at, until - 1), cluster.endMicros - 2);
  const bootsAt = Math.min(crashesAt + random.int(1, 300 * MILLISECOND), cluster.endMicros - 1);
  return [
    { kind: 'bit-rot', node, logPrefix: ENTRIES_LOG, hitsEnd: random.chance(500_000), at },
    { kind: 'crash', nodes: [node], at: crashesAt, until: bootsAt },
  ];
}

/** Makes a node read the wrong data for its term, snapshot or id, and crashes it so that it rereads them at boot. */
function drawMisdirectedCells({ random, cluster, at, until }: FaultDrawing): readonly Fault[] {
  const nodes = [random.pick(cluster.servers)];
  const prefix = random.pick([HARD_STATE_CELL, SNAPSHOT_CELL, IDENTITY_CELL]);
  return [
    { kind: 'misdirected-read', nodes, ppm: random.pick([300_000, 1_000_000]), prefix, at, until },
    { kind: 'crash', nodes, at, until: at + Math.floor((until - at) / 2) },
  ];
}
