/**
 * Measures BarkFS with 5 masters, 1,000 chunk servers and 100,000 chunks. After a minute, it loses a rack of 40 chunk
 * servers, and copies 12,000 replicas.
 */
import { MINUTE } from '@barksim/sim-core';
import { makeLargeCluster } from '@barksim/scenarios';
import { runEvents } from './engine-cases.ts';
import { processorSeconds } from '../stopwatch.ts';

export interface LargeClusterFigures {
  readonly virtualMinutes: number;
  readonly events: number;
  /** Processor time, including the construction of the cluster. */
  readonly seconds: number;
  /** Highest memory use of the process. */
  readonly peakMiB: number;
}

/** Throws if replicas are missing at the end. */
export function measureLargeCluster(
  size = { chunkServerCount: 1_000, chunkCount: 100_000, lostServerCount: 40 },
  virtualMinutes = 10,
): LargeClusterFigures {
  const start = processorSeconds();
  const lengthMicros = virtualMinutes * MINUTE;
  const events = runEvents(makeLargeCluster({ ...size, lengthMicros }), '1', lengthMicros);
  return {
    virtualMinutes,
    events,
    seconds: processorSeconds() - start,
    peakMiB: process.resourceUsage().maxRSS / 1024,
  };
}
