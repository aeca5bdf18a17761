/** Computes a run's worst-case clock drift. Lease reads are only correct if the lease allows for that much drift. */
import type { Fault } from '@barksim/authoring';
import type { NodeClockOptions } from '@barksim/authoring/protocols';
import type { RaftSettings } from './settings.ts';

const MILLION = 1_000_000;

/** The engine clamps a clock's total drift to this range (see `sim-core/src/clock/sim-clock.ts`). */
const SLOWEST_PPM = -900_000;
const FASTEST_PPM = 2_000_000;

/** Configures leases with the worst-case drift that this run can actually produce. */
export function withTrueDriftBound(settings: RaftSettings, faults: readonly Fault[]): RaftSettings {
  if (settings.raft.readMode !== 'lease') return settings;
  return { ...settings, raft: { ...settings.raft, clockDriftBoundPpm: driftBoundPpm(settings.clocks, faults) } };
}

/**
 * Returns how much one clock can gain on another, in parts per million. Assumes the worst case: all positive drifts
 * affect one clock at the same time, and all negative drifts affect the other.
 */
export function driftBoundPpm(clocks: readonly NodeClockOptions[], faults: readonly Fault[]): number {
  let slowest = 0;
  let fastest = 0;
  for (const { driftPpm = 0 } of clocks) {
    slowest = Math.min(slowest, driftPpm);
    fastest = Math.max(fastest, driftPpm);
  }
  for (const fault of faults) {
    if (fault.kind !== 'clock-drift' || fault.clock === 'wall') continue;
    slowest += Math.min(0, fault.driftPpm);
    fastest += Math.max(0, fault.driftPpm);
  }
  const slow = MILLION + Math.max(SLOWEST_PPM, slowest);
  const fast = MILLION + Math.min(FASTEST_PPM, fastest);
  return Math.ceil((fast * MILLION) / slow) - MILLION;
}
