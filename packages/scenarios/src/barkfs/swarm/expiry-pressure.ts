/** Generates runs in which clients delete and restore files just as they are about to expire. */
import { MILLISECOND, SECOND, type RandomStream } from '@barksim/authoring';
import { drawSeries, type Plan } from '@barksim/authoring/protocols';
import { changeWorkloads, clusterOptions, type BarkfsSettings } from '../settings.ts';
import { DEFAULT_WEIGHTS } from '../workload/workload.ts';
import { QUIET_FROM_MICROS } from './draw-settings.ts';

/** Probability that a run stresses file expiry, in parts per million. */
export const EXPIRY_PRESSURE_PPM = 60_000;

/** These operations share chunks, which then outlive the expired file that a client may be waiting for. */
const SHARING = { truncate: 8, write: 10, append: 10, create: 10 };

/** Adapts a plan to stress file expiry. The masters' disks stall often, so several changes queue up for one commit. */
export function withExpiryPressure(random: RandomStream, plan: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const settings = changeWorkloads(plan.settings, {
    weights: { ...DEFAULT_WEIGHTS, delete: 24, undelete: 16, create: 4, ...random.pick([{}, SHARING]) },
    writtenPaths: ['/data-a'],
    appendedPaths: ['/log-a'],
    directories: ['/d'],
    concurrency: 3,
    pauseMaxMicros: 60 * MILLISECOND,
  });
  const nodes = clusterOptions(settings).masters;
  const times = { first: SECOND, gap: [300, 500, MILLISECOND], endMicros: QUIET_FROM_MICROS - SECOND } as const;
  const stalls = drawSeries(random, times, ({ at }) => [
    { kind: 'stalled-disk', nodes, at, until: at + 200 * MILLISECOND },
  ]);
  return {
    settings: { ...settings, options: { ...settings.options, deletedFileRetentionMicros: 100 * MILLISECOND } },
    faults: [...plan.faults, ...stalls].sort((left, right) => left.at - right.at),
  };
}
