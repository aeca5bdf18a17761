/**
 * Generates runs in which leases change hands. In other runs, most leases end because a file is truncated, copied or
 * deleted, and a chunk's next lease usually goes to the same primary.
 */
import type { BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, SECOND, type Fault, type RandomStream } from '@barksim/authoring';
import { drawSeries, findFaultDefinition, type Plan } from '@barksim/authoring/protocols';
import { changeWorkloads, clusterOptions, type BarkfsSettings } from '../settings.ts';
import type { RandomWorkload } from '../workload/workload.ts';
import { QUIET_FROM_MICROS } from './draw-settings.ts';

/** Probability that a run stresses leases, in parts per million. */
export const LEASE_PRESSURE_PPM = 200_000;

/** Probability of keeping each of the plan's original faults. Link and clock faults are always kept. */
const KEPT_PPM = 150_000;

const BUSY_FILES: Partial<RandomWorkload> = {
  weights: { create: 3, write: 12, append: 3, read: 5, stat: 1 },
  writtenPaths: ['/data-a'],
  appendedPaths: ['/log-a'],
  writeSpanChunks: 3,
  concurrency: 3,
  pauseMaxMicros: 100 * MILLISECOND,
};

/** Timeouts that make clients ask for a new primary before the master declares the old one dead. */
const TIMEOUTS: Partial<BarkfsOptions> = {
  mutationTimeoutMicros: 100 * MILLISECOND,
  requestTimeoutMicros: 150 * MILLISECOND,
  roundTimeoutMicros: 150 * MILLISECOND,
  serverTimeoutMicros: 1_500 * MILLISECOND,
};

/** Adapts a plan to stress leases. Drops most outages and disk faults, because they keep leases from being granted. */
export function withLeasePressure(random: RandomStream, plan: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const settings = withBusyLeases(random, plan.settings);
  const kept = plan.faults.filter(
    ({ kind }) => ['links', 'clocks'].includes(findFaultDefinition(kind)!.family) || random.chance(KEPT_PPM),
  );
  const faults = [...kept, ...drawPrimaryFaults(random, clusterOptions(settings))];
  return { settings, faults: faults.sort((left, right) => left.at - right.at) };
}

/** Sets up constant writes to the same files, short leases, and enough replicas to continue without the primary. */
function withBusyLeases(random: RandomStream, settings: BarkfsSettings): BarkfsSettings {
  const leaseMicros = random.pick([300, 500]) * MILLISECOND;
  return {
    ...changeWorkloads(settings, BUSY_FILES),
    options: { ...settings.options, ...TIMEOUTS, replicationGoal: 3, leaseMicros },
  };
}

/** Isolates or stops each successive primary for longer than its lease. */
function drawPrimaryFaults(random: RandomStream, { masters, leaseMicros }: BarkfsOptions): Fault[] {
  const leaseMillis = leaseMicros / MILLISECOND;
  const times = {
    first: [SECOND / 2, SECOND],
    length: [leaseMillis + 400, leaseMillis + 800, MILLISECOND],
    gap: [0, 150 * MILLISECOND],
    startsBeforeMicros: QUIET_FROM_MICROS - SECOND,
    endMicros: QUIET_FROM_MICROS,
  } as const;
  return drawSeries(random, times, (window) => [
    random.pick<Fault>([
      // Clients and secondaries still reach the primary.
      { kind: 'partition', groups: [['primary'], masters], ...window },
      // The master extends the lease, but the primary never finds out.
      { kind: 'one-way-partition', from: masters, to: ['primary'], ...window },
      { kind: 'pause', nodes: ['primary'], ...window },
      { kind: 'kill', nodes: ['primary'], ...window },
    ]),
  ]);
}
