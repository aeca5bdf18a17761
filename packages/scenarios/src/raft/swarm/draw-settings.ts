/**
 * Draws random cluster, timeout, network, disk and workload settings for each run. Most are drawn independently, which
 * produces unusual combinations (swarm testing: Groce et al., ISSTA 2012).
 *
 * The broadcast time stays well below the election timeout, because Raft needs that to make progress (§5.6).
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

/** Each step has its own random stream. */
export function drawSettings(streams: RandomStreams): RaftSettings {
  let settings = drawCluster(streams.stream('plan'));
  settings = drawStorage(streams.stream('plan/storage'), settings);
  settings = drawElections(streams.stream('plan/elections'), settings);
  settings = drawFlow(streams.stream('plan/flow'), settings);
  settings = drawSessions(streams.stream('plan/sessions'), settings);
  settings = drawCapacity(streams.stream('plan/capacity'), settings);
  return drawManyChunks(streams.stream('plan/many-chunks'), settings);
}

function drawCluster(random: RandomStream): RaftSettings {
  const raft = drawRaftOptions(random);
  // Each client sends one operation at a time, so it takes several clients to pile up entries on an isolated leader.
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

/**
 * Picks how long the log grows before compaction, and the size of snapshot chunks. Both are often tiny, so that
 * compactions and snapshot transfers overlap with elections.
 */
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

/** Picks election and read options, and how often clients bypass the log or request a leadership transfer. */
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
    // Keep transfers rare, because a leader doesn't accept operations during one.
    transferPpm: random.pick([0, 10_000, 40_000]),
    giveUpAfterTries: random.pick([0, 0, 3, 12]),
  };
  const readMode = checkQuorum && wantsLease ? 'lease' : 'read-index';
  return { ...settings, client, raft: { ...settings.raft, preVote, checkQuorum, readMode, followerReads } };
}

/** With this few entries in flight per follower, commits are slow, so `maxUncommittedEntries` has to be lower. */
const NARROW_WINDOW = 2;
const MEDIUM_WINDOW = 8;
const MEDIUM_QUEUE = 200;

/** Draws the flow control limits, and whether log compaction waits for the snapshot to be durable. */
function drawFlow(random: RandomStream, settings: RaftSettings): RaftSettings {
  const { raft, clientCount } = settings;
  const maxInflightMessages = random.pick([4, 4, 4, 1, 2, 8]);
  // Leave room for one operation and one retry per client, or a client could starve.
  const shortQueue = Math.max(4, 2 * clientCount);
  let maxUncommittedEntries = random.pick([raft.maxUncommittedEntries, raft.maxUncommittedEntries, shortQueue]);
  // Retries would fill a long queue faster than a narrow window drains it.
  const window = Math.min(raft.maxInflightEntries, maxInflightMessages * raft.maxEntriesPerMessage);
  if (window <= NARROW_WINDOW) maxUncommittedEntries = shortQueue;
  else if (window <= MEDIUM_WINDOW) maxUncommittedEntries = Math.min(maxUncommittedEntries, MEDIUM_QUEUE);
  const awaitsDurableSnapshots = random.chance(500_000);
  return { ...settings, raft: { ...raft, maxInflightMessages, maxUncommittedEntries, awaitsDurableSnapshots } };
}

/** In 45% of runs, sets limits so tight that active client sessions are evicted or time out (dissertation 6.3). */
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

/** Limits the servers' workers and queues in a quarter of the runs. The limits are high enough for fault-free load. */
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
 * Sometimes splits snapshots into a hundred or more chunks, but only on fast links, so that followers can still catch
 * up. A FIFO link with duplication doesn't count as fast, because a late duplicate holds up the messages behind it.
 */
function drawManyChunks(random: RandomStream, settings: RaftSettings): RaftSettings {
  const { delay, fifo = false, duplicatePpm = 0 } = settings.network.defaults;
  const hasShortDelay = delay.kind === 'constant' || (delay.kind === 'uniform' && delay.maxMicros <= MILLISECOND);
  const isFast = hasShortDelay && !(fifo && duplicatePpm > 0);
  if (!random.chance(320_000) || !isFast) return settings;
  const snapshotChunkBytes = random.int(3, 10);
  return { ...settings, raft: { ...settings.raft, snapshotChunkBytes, maxEntriesHeldForTransfer: 1_000 } };
}
