/**
 * Runs without faults, in which one client has a fast cluster to itself. Each operation must then be quick. In other
 * runs, a retry or the next tick makes up for a message that is never sent.
 */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import type { Plan } from '@barksim/authoring/protocols';
import { changeWorkloads, QUICK_DISK, QUIET_NETWORK, type BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS } from '../workload/workload.ts';

/** Probability of such a run, in parts per million. */
export const CALM_PPM = 40_000;

export function calmPlan(drawn: BarkfsSettings): Plan<BarkfsSettings> {
  const { workloads, ...settings } = changeWorkloads(drawn, {
    weights: { ...DEFAULT_WEIGHTS, write: 4, snapshot: 2 },
    concurrency: 1,
    pauseMaxMicros: 20 * MILLISECOND,
    stopAtMicros: 6 * SECOND,
  });
  return {
    settings: {
      ...settings,
      workloads: workloads.slice(0, 1),
      // Writers would wait for moves.
      options: { ...settings.options, racks: [], rebalanceDifference: 1_000 },
      network: QUIET_NETWORK,
      disk: QUICK_DISK,
      quietFromMicros: 2 * SECOND,
      // Less than a tick, which takes `heartbeatMicros`.
      operationBoundMicros: 90 * MILLISECOND,
    },
    faults: [],
  };
}
