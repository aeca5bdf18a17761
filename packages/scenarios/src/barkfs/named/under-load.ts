/** Builds a scenario in which clients read, write and append during one specific failure. */
import {
  defineScenario,
  liveness,
  MILLISECOND,
  SECOND,
  type Check,
  type Fault,
  type Micros,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import type { BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import type { RaftOptions } from '@barksim/barkfs-nodes/raft';
import { barkfsChecks, barkfsCluster } from '../cluster.ts';
import { lastOperations } from '../last-operations.ts';
import { barkfsLiveness } from '../liveness.ts';
import { clusterOptions, QUICK_DISK, QUIET_NETWORK, type BarkfsSettings } from '../settings.ts';
import type { RandomWorkload, ScriptStep, Workload } from '../workload/workload.ts';

export interface UnderLoad extends Pick<Scenario, 'name' | 'description' | 'expectedCoverage'> {
  /** The number of chunk servers. Default: 5. There are always three masters. */
  readonly chunkServerCount?: number;
  readonly options?: Partial<BarkfsOptions>;
  readonly raft?: Partial<RaftOptions>;
  readonly workload?: Partial<RandomWorkload>;
  /** A script for an additional client to run. */
  readonly script?: (options: BarkfsOptions) => ScriptStep[];
  /** Generates a run's faults. Except for permanent ones, they must end within the first 10 seconds. */
  readonly faults: (random: RandomStream, options: BarkfsOptions) => Fault[];
  /** An additional check for this scenario. */
  readonly check?: (options: BarkfsOptions) => Check;
}

export const RUN_MICROS = 15 * SECOND;
const CHUNK_BYTES = 1024;

const WORKLOAD: RandomWorkload = {
  kind: 'random',
  concurrency: 1,
  weights: { read: 4, write: 6, append: 4, create: 2 },
  writtenPaths: ['/written'],
  appendedPaths: ['/appended'],
  directories: [],
  writeSpanChunks: 2,
  pauseMinMicros: 1 * MILLISECOND,
  pauseMaxMicros: 60 * MILLISECOND,
  stopAtMicros: 12 * SECOND,
};

export function underLoad({
  chunkServerCount = 5,
  options,
  raft = {},
  workload,
  script,
  faults,
  check,
  expectedCoverage,
  ...texts
}: UnderLoad): Scenario {
  return defineScenario({
    ...barkfsCluster,
    ...texts,
    duration: RUN_MICROS,
    faults: {
      ...barkfsCluster.faults,
      draw(streams) {
        const consistency = streams.stream('plan').pick<BarkfsOptions['consistency']>(['paper', 'strict']);
        const workloads: Workload[] = [0, 1].map((client) => ({
          ...WORKLOAD,
          ...workload,
          lastOperations: lastOperations(client, CHUNK_BYTES, '/appended'),
        }));
        const settings: BarkfsSettings = {
          masterCount: 3,
          chunkServerCount,
          workloads,
          options: { chunkBytes: CHUNK_BYTES, consistency, ...options },
          raft,
          network: QUIET_NETWORK,
          disk: QUICK_DISK,
          clocks: [],
          quietFromMicros: 10 * SECOND,
          registrationBoundMicros: 2 * SECOND,
          replicationBoundMicros: 4 * SECOND,
          lastOperationsBoundMicros: 4 * SECOND,
        };
        const cluster = clusterOptions(settings);
        if (script !== undefined) workloads.push({ kind: 'script', steps: script(cluster) });
        return { settings, faults: faults(streams.stream('faults'), cluster) };
      },
    },
    checks: (settings) => [
      ...barkfsChecks(settings),
      ...(check === undefined ? [] : [check(clusterOptions(settings))]),
      liveness(barkfsLiveness(settings)),
    ],
    rules: { expectedCoverage },
  });
}

/** Picks a random time between two bounds given in milliseconds, and returns it in microseconds. */
export function between(random: RandomStream, minMillis: number, maxMillis: number): Micros {
  return random.int(minMillis, maxMillis) * MILLISECOND;
}
