/**
 * Faults that together cause a rare situation. Each situation occurs in some swarm runs, and has its own random stream.
 */
import { RAFT_MESSAGE_TYPES } from '@barksim/barkfs-nodes/raft';
import { MILLISECOND, SECOND, type Fault, type NodeId, type RandomStream } from '@barksim/authoring';
import { CRASH_POINTS, drawSeries, type Situation } from '@barksim/authoring/protocols';
import type { RaftSettings } from '../settings.ts';
import { FAULTS_END_MICROS } from '../settings.ts';

export const SITUATIONS: readonly Situation<RaftSettings>[] = [
  { name: 'leader-isolations', ppm: 850_000, most: 4, draw: drawLeaderIsolation },
  { name: 'client-restarts', ppm: 200_000, draw: drawClientRestarts },
  { name: 'lost-disks', ppm: 200_000, draw: drawLostDisk },
  { name: 'idle-clients', ppm: 80_000, draw: drawIdleClients },
  { name: 'crash-in-handler', ppm: 80_000, draw: drawCrashInHandler },
  { name: 'voter-without-leader', ppm: 80_000, draw: drawVoterWithoutLeader },
];

/**
 * Cuts the leader off from the other servers, in both directions or in one. Clients still reach it, so it accepts
 * operations that it cannot commit, and may return stale reads.
 */
function drawLeaderIsolation(random: RandomStream, { raft }: RaftSettings): Fault[] {
  const { clusterSize, electionTimeoutMaxMicros } = raft;
  const servers = Array.from({ length: clusterSize }, (_, node) => node);
  const at = random.int(300 * MILLISECOND, FAULTS_END_MICROS - 100 * MILLISECOND);
  const lengthMicros = random.int(Math.floor(electionTimeoutMaxMicros / 2), 4 * electionTimeoutMaxMicros);
  const until = Math.min(at + lengthMicros, FAULTS_END_MICROS);
  if (random.chance(600_000)) return [{ kind: 'partition', groups: [['leader'], servers], at, until }];
  return [{ kind: 'one-way-partition', from: servers, to: ['leader'], at, until }];
}

/**
 * Restarts a client repeatedly while the network replays its messages. Each restart opens a new session, so leaders
 * receive late requests of earlier sessions (dissertation 6.3).
 */
function drawClientRestarts(random: RandomStream, { raft, clientCount }: RaftSettings): Fault[] {
  const client = raft.clusterSize + random.int(0, clientCount - 1);
  const from = random.int(300 * MILLISECOND, FAULTS_END_MICROS - 1_500 * MILLISECOND);
  const until = Math.min(from + random.int(500, 3_000) * MILLISECOND, FAULTS_END_MICROS);
  const afterMicros = random.pick([50, 150, 400]) * MILLISECOND;
  const ppm = random.pick([100_000, 500_000]);
  const times = { first: from, gap: [100, 600, MILLISECOND], endMicros: until } as const;
  return [
    { kind: 'replay', ppm, afterMicros, spreadMicros: afterMicros, from: [client], at: from, until },
    ...drawSeries(random, times, ({ at }) => [{ kind: 'restart', nodes: [client], loss: drawLoss(random), at }]),
  ];
}

/** Erases the disk of a node around the time when an operator removes it. A later task may add the node again. */
function drawLostDisk(random: RandomStream, { operators }: RaftSettings): Fault[] {
  const removals = operators.flatMap(({ tasks }) =>
    tasks.filter(({ aims }) => aims[0]!.kind === 'remove' && aims[0]!.node !== 'leader'),
  );
  if (removals.length === 0) return [];
  const { atMicros, aims } = random.pick(removals);
  const at = atMicros + random.int(-50, 100) * MILLISECOND;
  const until = Math.min(at + random.int(5, 300) * MILLISECOND, FAULTS_END_MICROS);
  return [{ kind: 'crash-and-wipe', nodes: [aims[0]!.node as NodeId], at, until }];
}

/** Pauses all clients for seconds, so that no new entry helps to commit earlier ones. */
function drawIdleClients(random: RandomStream, { raft, clientCount }: RaftSettings): Fault[] {
  const nodes = Array.from({ length: clientCount }, (_, slot) => raft.clusterSize + slot);
  const at = random.int(500 * MILLISECOND, FAULTS_END_MICROS - SECOND);
  return [{ kind: 'pause', nodes, at, until: Math.min(at + random.int(SECOND, 4 * SECOND), FAULTS_END_MICROS) }];
}

/**
 * Isolates a server, then crashes it while it handles a message. If snapshots are frequent, the server needs one by
 * then, and crashes while it installs it.
 */
function drawCrashInHandler(random: RandomStream, { raft }: RaftSettings): Fault[] {
  const node = random.int(0, raft.clusterSize - 1);
  const at = random.int(300 * MILLISECOND, FAULTS_END_MICROS - 3 * SECOND);
  const healsAt = at + random.int(500, 2_500) * MILLISECOND;
  const snapshotType = raft.snapshotChunkBytes > 0 ? 'install-snapshot-chunk' : 'install-snapshot';
  const handling = raft.snapshotAfterEntries <= 10 ? snapshotType : random.pick(RAFT_MESSAGE_TYPES);
  return [
    { kind: 'isolation', nodes: [node], at, until: healsAt },
    {
      kind: 'crash-at',
      nodes: [node],
      point: random.pick(CRASH_POINTS),
      handling,
      occurrence: random.pick([1, 1, 1, 2]),
      loss: drawLoss(random),
      at: healsAt,
      until: Math.min(healsAt + random.int(200, 3_000) * MILLISECOND, FAULTS_END_MICROS),
    },
  ];
}

/** Cuts one voter off from the leader, so that it starts elections, and restarts the nodes that it asks for votes. */
function drawVoterWithoutLeader(random: RandomStream, { raft }: RaftSettings): Fault[] {
  const voter = random.int(0, raft.clusterSize - raft.spareCount - 1);
  const others: NodeId[] = [];
  for (let node = 0; node < raft.clusterSize; node += 1) if (node !== voter) others.push(node);
  const at = random.int(300 * MILLISECOND, FAULTS_END_MICROS - 2 * SECOND);
  const until = at + random.int(500, 2_000) * MILLISECOND;
  const restarts = drawSeries(random, { first: at, gap: [20, 200, MILLISECOND], endMicros: until }, (window) => {
    const node = random.chance(500_000) ? 'best-follower' : random.pick(others);
    return [{ kind: 'restart', nodes: [node], loss: drawLoss(random), at: window.at }];
  });
  return [{ kind: 'partial-partition', pairs: [['leader', voter]], at, until }, ...restarts];
}

function drawLoss(random: RandomStream): 'process' | 'power' {
  return random.pick<'process' | 'power'>(['process', 'power']);
}
