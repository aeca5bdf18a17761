/**
 * Runs in which one client has a fast cluster to itself, so every operation must finish in time. Without faults, they
 * catch messages that are never sent, which a retry or the next tick would otherwise cover up. With one long fault,
 * they tell a failover from a cluster that just waits for the fault to end.
 */
import { MILLISECOND, SECOND, type Fault, type RandomStream } from '@barksim/authoring';
import type { Plan } from '@barksim/authoring/protocols';
import { STARTUP_MICROS } from '../properties/success-checks.ts';
import { changeWorkloads, clusterOptions, QUICK_DISK, withQuietNetwork, type BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS } from '../workload/workload.ts';
import { QUIET_FROM_MICROS } from './draw-settings.ts';

/** Probability of a fault-free run, in parts per million. */
export const CALM_PPM = 40_000;
/** Probability of a run with one long fault, in parts per million. */
export const SINGLE_FAULT_PPM = 80_000;

export function calmPlan(drawn: BarkfsSettings): Plan<BarkfsSettings> {
  const { workloads, ...settings } = changeWorkloads(withQuietNetwork(drawn), {
    weights: { ...DEFAULT_WEIGHTS, write: 4, snapshot: 2 },
    concurrency: 1,
    pauseMaxMicros: 20 * MILLISECOND,
    stopAtMicros: 6 * SECOND,
  });
  return {
    settings: {
      ...settings,
      workloads: workloads.slice(0, 1),
      // Turn off rebalancing, because writers would have to wait for replicas to move.
      options: { ...settings.options, racks: [], rebalanceDifference: 1_000 },
      disk: QUICK_DISK,
      quietFromMicros: 2 * SECOND,
      // This is shorter than one tick (`heartbeatMicros`).
      operationBoundMicros: 90 * MILLISECOND,
    },
    faults: [],
  };
}

export function singleFaultPlan(random: RandomStream, drawn: BarkfsSettings): Plan<BarkfsSettings> {
  const settings = changeWorkloads(calmPlan(drawn).settings, { stopAtMicros: QUIET_FROM_MICROS + SECOND });
  return {
    settings: {
      ...settings,
      // A policy could leave a chunk with one replica.
      options: { ...settings.options, policies: [] },
      quietFromMicros: QUIET_FROM_MICROS,
      // This is enough time for a lease to expire, and for its chunk to be cloned.
      operationBoundMicros: 4 * SECOND,
    },
    faults: [drawMaskedFault(random, settings)],
  };
}

/** Draws a fault that clients only notice as a delay (docs/reference/barkfs.md, Guarantees). */
function drawMaskedFault(random: RandomStream, settings: BarkfsSettings): Fault {
  const { masters, chunkServers } = clusterOptions(settings);
  const window = { at: STARTUP_MICROS + random.int(100 * MILLISECOND, 2 * SECOND), until: QUIET_FROM_MICROS };
  const server = random.pick(chunkServers);
  const nodes = [masters.length > 1 && random.chance(300_000) ? 'leader' : server];
  return random.pick<Fault>([
    { kind: 'crash', nodes, ...window },
    { kind: 'pause', nodes, ...window },
    { kind: 'partition', groups: [nodes, masters], ...window },
    { kind: 'disk-errors', nodes, operation: 'write', ppm: 1_000_000, ...window },
    { kind: 'disk-full', nodes, ...window },
    { kind: 'disk-full', nodes: [server], capacityBytes: random.int(1_000, 16_000), ...window },
    // A sync takes longer than a heartbeat, so the master repeats each command.
    { kind: 'slow-disk', nodes: chunkServers, extraMicros: random.int(100, 130) * MILLISECOND, ...window },
  ]);
}
