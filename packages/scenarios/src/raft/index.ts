import type { Scenario } from '@barksim/authoring';
import { raftBareMajority } from './bare-majority.ts';
import { raftBench } from './bench.ts';
import { raftClockSkew } from './clock-skew.ts';
import { raftFigure8 } from './figure-8.ts';
import { raftLeaseReads } from './lease-reads.ts';
import { raftCrashStorm, raftLeaderIsolated, raftOneWayPartition, raftPowerLoss } from './repeated-faults.ts';
import { raftSmall } from './small.ts';
import { raftSteady } from './steady.ts';
import { raftSwarm } from './swarm.ts';

/** The Raft scenarios, in the order that `barksim list` shows them. */
export const raftScenarios: readonly Scenario[] = [
  raftSteady,
  raftLeaderIsolated,
  raftOneWayPartition,
  raftFigure8,
  raftCrashStorm,
  raftClockSkew,
  raftPowerLoss,
  raftBareMajority,
  raftLeaseReads,
  raftSwarm,
  raftSmall,
  raftBench,
];
