/** Finds the kinds of faults that cannot affect a scenario, because its profiling run does not use what they break. */
import type { FaultDefinition, FaultKind, NodeId } from '@barksim/sim-core';
import type { ActivityProfile } from './profile.ts';

/** The other faults of clocks also change when timers fire. */
const OF_WALL_CLOCKS: readonly FaultKind[] = ['clock-step', 'clock-slew', 'leap-second'];

/** `writers` are the servers that use their disks. */
export function isFutile(
  { kind, family, needs }: FaultDefinition,
  { usesNetwork, sendsDatagrams, opensConnections, readsWallClock }: ActivityProfile,
  writers: readonly NodeId[],
): boolean {
  if (family === 'disks') return writers.length === 0;
  const usesOnlyUdp = sendsDatagrams && !opensConnections;
  if (usesOnlyUdp && (needs === 'connections' || kind === 'dual-stack')) return true;
  if (family === 'links' || family === 'partitions' || needs === 'connections') return !usesNetwork;
  return OF_WALL_CLOCKS.includes(kind as FaultKind) && !readsWallClock;
}
