/**
 * Generates runs in which bits flip in every replica of a chunk. Each block usually stays intact on some replica, but
 * sometimes a block is lost. No other kind of run damages all of a chunk's replicas.
 */
import { MILLISECOND, SECOND, type Fault, type Micros, type NodeId, type RandomStream } from '@barksim/authoring';
import { findFaultDefinition, type Plan } from '@barksim/authoring/protocols';
import { REPLICA_FILE_PREFIX } from '@barksim/barkfs-nodes/barkfs';
import { changeWorkloads, clusterOptions, type BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS } from '../workload/workload.ts';
import { QUIET_FROM_MICROS } from './draw-settings.ts';

/** Probability that a run corrupts every replica of a chunk, in parts per million. */
export const SCATTERED_ROT_PPM = 120_000;

export const SCATTERED_ROT_COVERAGE: readonly string[] = [
  'barkfs/read-assembled',
  'barkfs/replica-assembled',
  'barkfs/remains-settled',
  'barkfs/lost-read-refused',
];

/**
 * The highest chunk handle to corrupt. Handles count up from 1, and these runs never delete files, so the first few are
 * likely to exist.
 */
const LAST_HANDLE = 8;

/** Probability that the replicas differ, or that clones stall, when their bits flip. In parts per million. */
const DIVERGENCE_PPM = 600_000;

/** Adds bit flips in every replica of a few chunks. Drops other disk faults, which would destroy entire replicas. */
export function withScatteredRot(random: RandomStream, plan: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const reading = changeWorkloads(plan.settings, {
    weights: { ...DEFAULT_WEIGHTS, read: 16, delete: 0, rename: 0, truncate: 0, snapshot: random.pick([0, 0, 1]) },
    pauseMaxMicros: 60 * MILLISECOND,
  });
  const { chunkServers, chunkBytes } = clusterOptions(reading);
  const faults = plan.faults.filter((fault) => {
    const { family, damagesDurable } = findFaultDefinition(fault.kind)!;
    return family !== 'disks' && damagesDurable !== true;
  });
  for (let count = random.int(2, 5); count > 0; count -= 1) {
    const filePrefix = `${REPLICA_FILE_PREFIX}${random.int(1, LAST_HANDLE)}/`;
    const from = random.int(2 * SECOND, QUIET_FROM_MICROS - SECOND);
    // With the longer window, one replica is being repaired when the next is hit.
    const until = from + random.pick([1, 300]) * MILLISECOND;
    const nodes = random.pick([chunkServers, [...chunkServers, ...chunkServers]]);
    faults.push(...nodes.map((node): Fault => ({ kind: 'bit-rot', node, filePrefix, at: random.int(from, until) })));
    if (random.chance(DIVERGENCE_PPM)) faults.push(drawDivergence(random, chunkServers, from));
  }
  // With few blocks, two flips often hit the same one.
  const checksumBlockBytes = random.pick([64, chunkBytes / 4]);
  return {
    settings: { ...reading, options: { ...reading.options, checksumBlockBytes }, mayDamageAllReplicas: true },
    faults: faults.sort((left, right) => left.at - right.at),
  };
}

/** Disturbs the chunk servers until just after `rotMicros`, which leaves stale or unequal replicas and slow clones. */
function drawDivergence(random: RandomStream, servers: readonly NodeId[], rotMicros: Micros): Fault {
  const window = {
    at: rotMicros - random.int(100, 1_500) * MILLISECOND,
    until: rotMicros + random.int(0, 900) * MILLISECOND,
  };
  const nodes = [random.pick(servers)];
  return random.pick<Fault>([
    { kind: 'kill', nodes, ...window },
    { kind: 'stalled-disk', nodes, ...window },
    { kind: 'loss', from: servers, to: servers, ppm: 400_000, ...window },
  ]);
}
