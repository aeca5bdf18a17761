/** Decides how many worker threads fit in memory. A thread running a large application can need gigabytes. */
import os from 'node:os';

/** The factor by which a thread's heap is expected to grow after its first batch. */
const GROWTH = 3;
/** The fraction of memory that threads may use. The rest is left for real servers and other programs. */
const USABLE_SHARE = 0.75;

/** Returns how many workers fit (at least 1), given that the first batch used `firstBytes` of memory. */
export function countFittingWorkers(firstBytes: number, totalBytes = totalMemory()): number {
  // Reserve one share for the main thread, which reruns failing seeds.
  return Math.max(1, Math.floor((USABLE_SHARE * totalBytes) / (GROWTH * Math.max(firstBytes, 1))) - 1);
}

/** Returns the machine's memory in bytes, or the container's limit if that is lower. */
function totalMemory(): number {
  return Math.min(os.totalmem(), process.constrainedMemory() || Infinity);
}
