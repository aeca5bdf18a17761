/** Functions and types for writing scenarios, and for running them. */
export * from '@barksim/authoring';

// Node programs
export { CRASH_POINTS, DiskError, joinPayloads, payloadBytes, payloadsAreEqual, payloadText } from '@barksim/sim-core';
export type {
  AnyProgram,
  Cell,
  CrashPoint,
  Disk,
  DiskErrorCode,
  DiskOperation,
  File,
  Host,
  Log,
  NodeClock,
  NodeProgram,
  OperationRecorder,
  Payload,
  Probe,
  Typed,
} from '@barksim/sim-core';

// Ordinary Node.js programs
export { assertDurable, nodeProcess } from '@barksim/processes';
export type {
  DurabilityOptions,
  ErrorPolicy,
  NodeProcess,
  ProcessContext,
  ProcessOptions,
  Store,
} from '@barksim/processes';

// Clusters
export { QUIET_LINK } from '@barksim/sim-core';
export type {
  BurstLoss,
  CapacityOptions,
  DelayShape,
  DiskOptions,
  DropPolicy,
  LinkOptions,
  NetworkOptions,
  NodeClockOptions,
  NodeSpec,
  PlantedBug,
  Plan,
  ProgramVersion,
  QueueLimit,
  Simplification,
  WorldSpec,
} from '@barksim/sim-core';

// Faults
export { FAULT_KINDS } from '@barksim/sim-core';
export type { DamageLimit, FaultBudget, SwarmCluster, Target } from '@barksim/sim-core';

// Properties
export type {
  Deadline,
  DurableView,
  History,
  LivenessCore,
  LivenessDemand,
  LivenessPhase,
  Observer,
  ObserverFactory,
  OperationRecord,
  Outcome,
  Reporter,
  Violation,
  WorldView,
} from '@barksim/sim-core';

// Stories of failures
export type { NarratedEvent, Narrator, Sentence } from '@barksim/sim-core';

// Runs
export { replayFailure, runSeed } from './runs.ts';
export type { ReportedViolation, RunOptions, RunReport, TraceLine, Verdict } from '@barksim/sim-core';

// Tests
export { assertHolds, type SimulationOptions } from './assert-holds.ts';

// Exhaustive search
export { explore, type Exploration, type ExplorationOptions } from '@barksim/explorer';
export type { ExploreBounds } from '@barksim/sim-core';

// Campaigns
export type { Failure, Story } from '@barksim/sim-core';
export { runCampaign, shrinkFailure } from './runs.ts';
export { firstSeeds, readFailureFile, verdictOf, writeFailureFile } from '@barksim/fuzzer';
export type {
  CampaignFailure,
  CampaignOptions,
  CampaignResult,
  CampaignVerdict,
  Replay,
  SeedSequence,
  ShrinkOptions,
  ShrinkProgress,
} from '@barksim/fuzzer';
export { describeFailure, type ReportOptions } from '@barksim/debugger';

// Projects
export { defineConfig, type BarksimConfig } from './config/config.ts';
