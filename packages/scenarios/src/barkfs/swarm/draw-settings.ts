/** Draws the settings for `barkfs/swarm`: cluster, network, disks, clocks and workloads. */
import type { RaftOptions } from '@barksim/barkfs-nodes/raft';
import { MILLISECOND, SECOND, type RandomStream } from '@barksim/authoring';
import {
  QUIET_LINK,
  type DelayShape,
  type DiskOptions,
  type LinkOptions,
  type NodeClockOptions,
} from '@barksim/authoring/protocols';
import { lastOperations } from '../last-operations.ts';
import type { BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS, type OperationWeights, type RandomWorkload } from '../workload/workload.ts';

/** When the last fault ends, not counting permanently lost servers. */
export const QUIET_FROM_MICROS = 8_500 * MILLISECOND;
export const SWARM_RUN_MICROS = 15 * SECOND;
const WORKLOAD_STOPS_MICROS = 11 * SECOND;

/** Maximum drift of a healthy clock. Faults add to this, up to a total of `MAX_DRIFT_PPM`. */
export const BASE_DRIFT_PPM = 5_000;
export const MAX_DRIFT_PPM = 20_000;

/** Probability that the masters' messages reach the chunk servers late for the whole run, in parts per million. */
const FAR_MASTERS_PPM = 80_000;

export function drawSettings(random: RandomStream): BarkfsSettings {
  const masterCount = random.pick([1, 3, 3]);
  const chunkServerCount = random.int(3, 6);
  const clientCount = random.int(1, 3);
  const chunkBytes = random.pick([256, 512, 1024]);
  const nodeCount = masterCount + chunkServerCount + clientCount;
  return {
    masterCount,
    chunkServerCount,
    workloads: Array.from({ length: clientCount }, (_, client) => drawWorkload(random, client, chunkBytes)),
    options: {
      replicationGoal: random.int(2, 3),
      chunkBytes,
      appendMaxBytes: chunkBytes / 4,
      maxDriftPpm: MAX_DRIFT_PPM,
      scrubMicros: random.pick([100, 500, 5_000]) * MILLISECOND,
      maxClones: random.int(1, 4),
      maxMutationsInProgress: random.pick([1, 64, 64]),
      consistency: random.pick(['paper', 'strict']),
      racks: drawRacks(random, chunkServerCount),
      policies: random.chance(150_000)
        ? [{ directory: '/d', replicationGoal: random.int(1, 3), deletedFileRetentionMicros: 0 }]
        : [],
      pushBytes: random.pick([chunkBytes / 8, chunkBytes, chunkBytes]),
      pushBufferBytes: random.pick([1, 16]) * chunkBytes,
      copyBytes: random.pick([chunkBytes / 4, chunkBytes]),
      cloneBytesPerSecond: random.pick([20, 10_000]) * chunkBytes,
      maxClonesPerServer: random.int(1, 3),
      rebalanceMicros: random.pick([200, 500]) * MILLISECOND,
      rebalanceDifference: random.pick([2, 4, 1_000]),
      // Keep this low so that even short runs take many checkpoints.
      checkpointRecords: 8,
      checkpointMicros: random.pick([1, 30, 30]) * SECOND,
    },
    raft: {
      snapshotAfterEntries: random.pick([10, 40, 100]),
      trailingEntries: random.pick([0, 8, 32]),
      snapshotChunkBytes: random.pick([0, 200]),
      snapshotPieceItems: random.pick([4, 1_000]),
      maxInflightMessages: random.pick([4, 1]),
      maxUncommittedEntries: random.pick([3, 1_000, 1_000]),
      ...drawReadMode(random),
    },
    network: { defaults: drawLink(random) },
    ...(random.chance(FAR_MASTERS_PPM) && { commandDelayMicros: 20 * MILLISECOND }),
    disk: drawDisk(random),
    clocks: Array.from({ length: nodeCount }, () => drawClock(random)),
    quietFromMicros: QUIET_FROM_MICROS,
    registrationBoundMicros: 3 * SECOND,
    replicationBoundMicros: 6 * SECOND,
    lastOperationsBoundMicros: 6_400 * MILLISECOND,
  };
}

function drawRacks(random: RandomStream, chunkServerCount: number): number[] {
  const rackCount = random.int(1, 3);
  return Array.from({ length: chunkServerCount }, () => random.int(0, rackCount - 1));
}

function drawWeights(random: RandomStream): OperationWeights {
  if (random.chance(300_000)) return { ...DEFAULT_WEIGHTS, append: 12 };
  if (random.chance(300_000)) return { ...DEFAULT_WEIGHTS, write: 8, delete: 0 };
  return DEFAULT_WEIGHTS;
}

function drawWorkload(random: RandomStream, client: number, chunkBytes: number): RandomWorkload {
  const weights = drawWeights(random);
  const pauseMaxMicros = random.pick([40, 120, 300]) * MILLISECOND;
  return {
    kind: 'random',
    concurrency: random.pick([1, 1, 2, 3]),
    weights: {
      snapshot: random.pick([0, 2, 4]),
      drain: random.chance(150_000) ? 1 : 0,
      'set-attributes': 1,
      ...weights,
    },
    writtenPaths: ['/data-a', '/d/data-b', ...random.pick([[], [], ['/f/data-b']])],
    appendedPaths: ['/log-a', '/d/log-b'],
    directories: ['/d', '/d/e', '/f'],
    writeSpanChunks: random.int(1, 3),
    pauseMinMicros: 1 * MILLISECOND,
    pauseMaxMicros,
    badPathPpm: random.pick([0, 0, 100_000]),
    stopAtMicros: WORKLOAD_STOPS_MICROS,
    lastOperations: lastOperations(client, chunkBytes, '/log-a'),
  };
}

/** Picks how the masters serve reads. Lease reads always come with CheckQuorum, which they need for safety. */
function drawReadMode(random: RandomStream): Pick<RaftOptions, 'readMode' | 'checkQuorum'> {
  return random.chance(500_000)
    ? { readMode: 'lease', checkQuorum: true }
    : { readMode: 'read-index', checkQuorum: random.chance(500_000) };
}

function drawLink(random: RandomStream): LinkOptions {
  return {
    ...QUIET_LINK,
    delay: drawDelay(random),
    lossPpm: random.chance(200_000) ? random.int(0, 5_000) : 0,
    fifo: random.chance(300_000),
  };
}

function drawDelay(random: RandomStream): DelayShape {
  switch (random.int(0, 4)) {
    case 0:
      return { kind: 'constant', micros: random.int(100, 2_000) };
    case 1:
      return { kind: 'uniform', minMicros: 200, maxMicros: random.int(400, 10_000) };
    case 2:
      return { kind: 'exponential', minMicros: 200, meanMicros: random.int(200, 3_000), maxMicros: 40_000 };
    case 3:
      return { kind: 'heavy-tailed', minMicros: random.int(200, 1_000), maxMicros: 60_000 };
    default:
      return {
        kind: 'bimodal',
        fastMinMicros: 200,
        fastMaxMicros: 800,
        slowMinMicros: 5_000,
        slowMaxMicros: 30_000,
        slowPpm: random.int(10_000, 200_000),
      };
  }
}

function drawDisk(random: RandomStream): DiskOptions {
  const syncMinMicros = random.int(100, 2_000);
  return { syncMinMicros, syncMaxMicros: syncMinMicros + random.int(100, 8_000) };
}

function drawClock(random: RandomStream): NodeClockOptions {
  return {
    wallOffsetMicros: random.int(-2 * SECOND, 2 * SECOND),
    driftPpm: random.int(-BASE_DRIFT_PPM, BASE_DRIFT_PPM),
  };
}
