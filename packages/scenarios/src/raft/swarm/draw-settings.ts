/**
 * Draws the settings of a swarm run: cluster, timeouts, network, disks and workload. Each setting is drawn
 * independently, so that unusual combinations occur (swarm testing: Groce et al., ISSTA 2012).
 *
 * The broadcast time stays well below the election timeout (§5.6). Otherwise Raft does not guarantee progress.
 */
import { DEFAULT_RAFT_OPTIONS, PLAIN_CLIENT, type RaftOptions } from '@barksim/barkfs-nodes/raft';
import { MICROSECOND, MILLISECOND, SECOND, type RandomStream } from '@barksim/authoring';
import type {
  CapacityOptions,
  DelayShape,
  DiskOptions,
  LinkOptions,
  NodeClockOptions,
  RandomStreams,
} from '@barksim/authoring/protocols';
import type { RaftSettings } from '../settings.ts';
import { FAULTS_END_MICROS, QUIET_MICROS } from '../settings.ts';

const DELAYS: readonly DelayShape[] = [
  { kind: 'constant', micros: 500 * MICROSECOND },
  { kind: 'uniform', minMicros: 200 * MICROSECOND, maxMicros: 800 * MICROSECOND },
  { kind: 'uniform', minMicros: MILLISECOND, maxMicros: 10 * MILLISECOND },
  { kind: 'exponential', minMicros: 300 * MICROSECOND, meanMicros: 3 * MILLISECOND, maxMicros: 25 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: 500 * MICROSECOND, maxMicros: 40 * MILLISECOND },
  {
    kind: 'bimodal',
    fastMinMicros: 200 * MICROSECOND,
    fastMaxMicros: MILLISECOND,
    slowMinMicros: 10 * MILLISECOND,
    slowMaxMicros: 40 * MILLISECOND,
    slowPpm: 30_000,
  },
];

const DISKS: readonly DiskOptions[] = [
  { syncMinMicros: 50 * MICROSECOND, syncMaxMicros: 300 * MICROSECOND },
  { syncMinMicros: 200 * MICROSECOND, syncMaxMicros: 2 * MILLISECOND },
  { syncMinMicros: 2 * MILLISECOND, syncMaxMicros: 15 * MILLISECOND },
];

type DrawStep = (random: RandomStream, settings: RaftSettings) => RaftSettings;

/** Each step changes some settings, and draws from its own random stream. */
const STEPS: readonly (readonly [stream: string, draw: DrawStep])[] = [
  ['plan/storage', drawStorage],
  ['plan/elections', drawElections],
  ['plan/flow', drawFlow],
  ['plan/sessions', drawSessions],
  ['plan/capacity', drawCapacity],
  ['plan/many-chunks', drawManyChunks],
];

export function drawSettings(streams: RandomStreams): RaftSettings {
  let settings = drawCluster(streams.stream('plan'));
  for (const [stream, draw] of STEPS) settings = draw(streams.stream(stream), settings);
  return settings;
}

function drawCluster(random: RandomStream): RaftSettings {
  const raft = drawRaftOptions(random);
  // A client has one operation in progress. Only several clients leave several entries on an isolated leader.
  const clientCount = random.pick([1, 3, 4, 4, 5, 5]);
  return {
    raft,
    clientCount,
    client: {
      ...PLAIN_CLIENT,
      keyCount: random.int(1, 5),
      thinkMinMicros: 0,
      thinkMaxMicros: random.pick([20, 60, 120]) * MILLISECOND,
      retryMinMicros: random.pick([40, 100, 200]) * MILLISECOND,
      retryMaxMicros: 300 * MILLISECOND,
      putPpm: random.pick([200_000, 400_000, 700_000]),
      casPpm: random.pick([0, 100_000, 300_000]),
    },
    operators: [],
    network: { defaults: drawLink(random) },
    disk: random.pick(DISKS),
    clocks: drawClocks(random, raft.clusterSize + clientCount),
    quietFromMicros: FAULTS_END_MICROS,
    progressBoundMicros: QUIET_MICROS,
  };
}

function drawRaftOptions(random: RandomStream): RaftOptions {
  const electionTimeoutMinMicros = random.int(120, 250) * MILLISECOND;
  return {
    ...DEFAULT_RAFT_OPTIONS,
    clusterSize: random.int(3, 7),
    spareCount: 0,
    electionTimeoutMinMicros,
    electionTimeoutMaxMicros: electionTimeoutMinMicros + random.int(80, 200) * MILLISECOND,
    heartbeatMicros: Math.floor(electionTimeoutMinMicros / random.int(3, 6)),
    maxEntriesPerMessage: random.pick([1, 2, 8, 32]),
    maxInflightEntries: random.pick([2, 16, 128]),
    maxUncommittedEntries: random.pick([20, 1_000]),
    snapshotAfterEntries: random.pick([10, 30, 100]),
    trailingEntries: random.pick([0, 8, 32]),
  };
}

function drawLink(random: RandomStream): LinkOptions {
  return {
    delay: random.pick(DELAYS),
    lossPpm: random.chance(500_000) ? random.pick([5_000, 20_000, 50_000]) : 0,
    duplicatePpm: random.chance(500_000) ? random.pick([5_000, 20_000, 100_000]) : 0,
    duplicateSpreadMicros: random.pick([1, 20, 100]) * MILLISECOND,
    reorderPpm: random.chance(500_000) ? random.pick([10_000, 50_000, 200_000]) : 0,
    reorderWindowMicros: random.pick([2, 10, 30]) * MILLISECOND,
    fifo: random.chance(250_000),
  };
}

function drawClocks(random: RandomStream, nodeCount: number): NodeClockOptions[] {
  if (random.chance(500_000)) return [];
  return Array.from({ length: nodeCount }, () => ({
    wallOffsetMicros: random.int(-10 * SECOND, 10 * SECOND),
    driftPpm: random.int(-10_000, 10_000),
  }));
}

/** Log, snapshot and chunk sizes. Often very small, so that compaction, snapshot transfers and elections coincide. */
function drawStorage(random: RandomStream, settings: RaftSettings): RaftSettings {
  const isTiny = random.chance(450_000);
  const tinySnapshotAfter = random.int(1, 6);
  const tinyTrailing = random.int(0, 4);
  const isChunked = random.chance(500_000);
  const chunkBytes = random.pick([60, 200, 1_000]);
  return {
    ...settings,
    raft: {
      ...settings.raft,
      snapshotAfterEntries: isTiny ? tinySnapshotAfter : settings.raft.snapshotAfterEntries,
      trailingEntries: isTiny ? tinyTrailing : settings.raft.trailingEntries,
      snapshotChunkBytes: isChunked ? chunkBytes : 0,
    },
  };
}

/** Clients that all use one key and rarely pause, so that a write is read within milliseconds. */
const CONTENDING_CLIENT = {
  keyCount: 1,
  thinkMaxMicros: 20 * MILLISECOND,
  retryMinMicros: 20 * MILLISECOND,
  retryMaxMicros: 100 * MILLISECOND,
};

/** Election and read options, and clients that read and transfer leadership. */
function drawElections(random: RandomStream, settings: RaftSettings): RaftSettings {
  const preVote = random.chance(500_000);
  const checkQuorum = random.chance(500_000);
  const wantsLease = random.chance(600_000);
  const followerReads = random.chance(500_000);
  const client = {
    ...settings.client,
    ...(random.chance(300_000) ? CONTENDING_CLIENT : {}),
    directReadPpm: random.pick([0, 500_000, 1_000_000]),
    anyServerPpm: random.pick([0, 300_000, 1_000_000]),
    // Low, because a leader accepts no operations during a transfer.
    transferPpm: random.pick([0, 10_000, 40_000]),
    giveUpAfterTries: random.pick([0, 0, 3, 12]),
  };
  const readMode = checkQuorum && wantsLease ? 'lease' : 'read-index';
  return { ...settings, client, raft: { ...settings.raft, preVote, checkQuorum, readMode, followerReads } };
}

/** A replication window of at most this many entries drains slowly, so the leader queues few entries. */
const NARROW_WINDOW = 2;
const MEDIUM_WINDOW = 8;
const MEDIUM_QUEUE = 200;

/** Limits for entries and messages in flight and for uncommitted entries, and when the log is compacted. */
function drawFlow(random: RandomStream, settings: RaftSettings): RaftSettings {
  const { raft, clientCount } = settings;
  const maxInflightMessages = random.pick([0, 0, 0, 1, 2, 8]);
  // Room for one operation of each client and its retry. With less, a client could starve.
  const shortQueue = Math.max(4, 2 * clientCount);
  const drawn = random.pick([raft.maxUncommittedEntries, raft.maxUncommittedEntries, shortQueue]);
  // Retries would fill a long queue faster than a narrow window drains it.
  const window = replicationWindow(raft, maxInflightMessages);
  const maxUncommittedEntries =
    window <= NARROW_WINDOW ? shortQueue : window <= MEDIUM_WINDOW ? Math.min(drawn, MEDIUM_QUEUE) : drawn;
  const awaitsDurableSnapshots = random.chance(500_000);
  return { ...settings, raft: { ...raft, maxInflightMessages, maxUncommittedEntries, awaitsDurableSnapshots } };
}

/** Maximum number of entries in flight to one follower. `maxInflightMessages` 0 means no limit on messages. */
function replicationWindow(
  { maxEntriesPerMessage, maxInflightEntries }: RaftOptions,
  maxInflightMessages: number,
): number {
  if (maxInflightMessages === 0) return maxInflightEntries;
  return Math.min(maxInflightEntries, maxInflightMessages * maxEntriesPerMessage);
}

/**
 * Limits client sessions in 45 % of the runs, so tightly that active sessions are evicted or time out (dissertation
 * 6.3).
 */
function drawSessions(random: RandomStream, settings: RaftSettings): RaftSettings {
  if (!random.chance(450_000)) return settings;
  const sessionLimit = random.int(1, settings.clientCount + 1);
  const sessionTimeoutMicros = random.pick([0, 60, 250, 1_000]) * MILLISECOND;
  return {
    ...settings,
    raft: { ...settings.raft, sessionLimit, sessionTimeoutMicros },
    client: { ...settings.client, opensSessions: true },
  };
}

/**
 * Limits the workers and queues of the servers in a quarter of the runs. Without faults, the capacity is sufficient.
 */
function drawCapacity(random: RandomStream, settings: RaftSettings): RaftSettings {
  if (!random.chance(250_000)) return settings;
  const capacity: CapacityOptions = {
    workers: random.int(1, 4),
    queueLimit: random.pick([100, 1_000]),
    dropPolicy: random.pick(['newest', 'oldest', 'random'] as const),
    service: { kind: 'constant', micros: random.pick([20, 100, 300]) },
  };
  return { ...settings, capacity };
}

/**
 * Snapshots of a hundred chunks and more. Only on fast links, so that followers still catch up. A FIFO link that
 * duplicates messages is slow: the messages behind a late duplicate wait for it.
 */
function drawManyChunks(random: RandomStream, settings: RaftSettings): RaftSettings {
  const { delay, fifo = false, duplicatePpm = 0 } = settings.network.defaults;
  const hasShortDelay = delay.kind === 'constant' || (delay.kind === 'uniform' && delay.maxMicros <= MILLISECOND);
  const isFast = hasShortDelay && !(fifo && duplicatePpm > 0);
  if (!random.chance(320_000) || !isFast) return settings;
  const snapshotChunkBytes = random.int(3, 10);
  return { ...settings, raft: { ...settings.raft, snapshotChunkBytes, maxEntriesHeldForTransfer: 1_000 } };
}
