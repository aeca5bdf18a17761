/** Picks ready-made fault sequences: those from `raftSituations`, plus client restarts, lost disks and torn writes. */
import { MILLISECOND, SECOND, type Fault, type NodeId, type RandomStream } from '@barksim/authoring';
import { drawSeries, pickSituations, type RandomStreams, type Situation } from '@barksim/authoring/protocols';
import { raftSituations } from '@barksim/authoring/raft';
import { ENTRIES_LOG } from '@barksim/barkfs-nodes/raft';
import { FAULTS_END_MICROS, type RaftSettings } from '../settings.ts';
import { unorderedServersOf } from './draw-faults.ts';

const EXTENSION_SITUATIONS: readonly Situation<RaftSettings>[] = [
  { name: 'client-restarts', ppm: 200_000, draw: drawClientRestarts },
  { name: 'lost-disks', ppm: 200_000, draw: drawLostDisk },
  { name: 'torn-writes', ppm: 300_000, draw: drawTornWrites },
];

/** The fault sequences that `withSwarmRate` doesn't make rarer. They are short, and many bugs need a leader change. */
const LEADER_ISOLATIONS = ['raft/isolated-leader', 'raft/deaf-leader'];

export function drawSituations(streams: RandomStreams, settings: RaftSettings): Fault[] {
  const { clusterSize, electionTimeoutMinMicros } = settings.raft;
  const servers = Array.from({ length: clusterSize }, (_, node) => node);
  const clients = Array.from({ length: settings.clientCount }, (_, slot) => clusterSize + slot);
  const fromKit = raftSituations({ servers, clients, endMicros: FAULTS_END_MICROS }, electionTimeoutMinMicros);
  return pickSituations(streams, [...fromKit.map(withSwarmRate), ...EXTENSION_SITUATIONS], settings).flat();
}

/** Makes a fault sequence less likely, because swarm runs have many other faults and must still make progress. */
function withSwarmRate(situation: Situation<RaftSettings>): Situation<RaftSettings> {
  if (LEADER_ISOLATIONS.includes(situation.name)) return situation;
  return { ...situation, ppm: Math.floor(situation.ppm / 4), most: 1 };
}

/**
 * Restarts a client repeatedly while the network replays its messages. Each restart opens a new session, so leaders
 * receive late requests from earlier sessions (dissertation 6.3).
 */
function drawClientRestarts(random: RandomStream, { raft, clientCount }: RaftSettings): Fault[] {
  const client = raft.clusterSize + random.int(0, clientCount - 1);
  const from = random.int(300 * MILLISECOND, FAULTS_END_MICROS - 1_500 * MILLISECOND);
  const until = Math.min(from + random.int(500, 3_000) * MILLISECOND, FAULTS_END_MICROS);
  const afterMicros = random.pick([50, 150, 400]) * MILLISECOND;
  const ppm = random.pick([100_000, 500_000]);
  const times = { first: from, gap: [100, 600, MILLISECOND], endMicros: until } as const;
  return [
    { kind: 'duplication', ppm, afterMicros, spreadMicros: afterMicros, from: [client], at: from, until },
    ...drawSeries(random, times, ({ at }) => [
      { kind: random.pick(['kill', 'crash'] as const), nodes: [client], at, until: at + 1 },
    ]),
  ];
}

/** Wipes a node's disk at about the time an operator removes the node. A later task may add it back. */
function drawLostDisk(random: RandomStream, { operators }: RaftSettings): Fault[] {
  const removals = operators.flatMap(({ tasks }) =>
    tasks.filter(({ aims }) => aims[0]!.kind === 'remove' && aims[0]!.node !== 'leader'),
  );
  if (removals.length === 0) return [];
  const { atMicros, aims } = random.pick(removals);
  const at = atMicros + random.int(-50, 100) * MILLISECOND;
  const until = Math.min(at + random.int(5, 300) * MILLISECOND, FAULTS_END_MICROS);
  return [{ kind: 'wipe-disk', nodes: [aims[0]!.node as NodeId], at, until }];
}

/** Cuts a server's power a few times while it appends to its log. A crash at a random time rarely tears a record. */
function drawTornWrites(random: RandomStream, settings: RaftSettings): Fault[] {
  const servers = unorderedServersOf(settings);
  if (servers.length === 0) return [];
  const nodes = [random.pick(servers)];
  const crash = { action: 'crash', call: `append ${ENTRIES_LOG}`, survives: 'unordered' } as const;
  const times = {
    first: [300, 1_000, MILLISECOND],
    length: [300, 600, MILLISECOND],
    gap: [100, 1_000, MILLISECOND],
    endMicros: FAULTS_END_MICROS - SECOND,
  } as const;
  return drawSeries(random, times, (window) => [
    { kind: 'call-fault', nodes, ...crash, durationMicros: random.int(1, 300 * MILLISECOND), ...window },
  ]);
}
