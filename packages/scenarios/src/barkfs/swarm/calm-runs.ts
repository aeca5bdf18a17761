/**
 * Fault-free runs in which one client has a fast cluster to itself, so every operation must finish quickly. These runs
 * catch messages that are never sent, which a retry or the next tick would otherwise cover up.
 */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import type { Plan } from '@barksim/authoring/protocols';
import { changeWorkloads, QUICK_DISK, withQuietNetwork, type BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS } from '../workload/workload.ts';

/** Probability of a fault-free run, in parts per million. */
export const CALM_PPM = 40_000;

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
