/** The API for protocol authors: low-level nodes, RPC, observers, custom faults and history checkers. */

// The node contract: the low-level interface with the least overhead
export type { AnyProgram, Host, NodeProgram, Typed } from '@barksim/sim-core';
export { ContractError, copyData, STATE_MACHINE, withWrappedHost, wrapHost } from '@barksim/sim-core';
export type { Groups, PlacedProgram } from '../groups.ts';
export { checkOverrides, schema } from '../check-overrides.ts';

// Disks and bytes
export { DiskError, type Disk, type Log, type Payload } from '@barksim/sim-core';
export { digest, extendChecksum, joinPayloads, payloadBytes, payloadText } from '@barksim/sim-core';
export { parseTaggedJson, toTaggedJson, type Tagged } from '@barksim/sim-core';

// Calls between nodes: deadlines, retries, cancellation and at-most-once execution
export {
  backoffMicros,
  endCall,
  LEADER,
  newCaller,
  onCallTimer,
  onceHeader,
  onOtherLeader,
  postponeCall,
  startCall,
} from '../rpc/calls.ts';
export type { Call, Caller, CallTimer } from '../rpc/calls.ts';
export { followFirst, followOther, type FollowedLeader } from '../rpc/followed-leader.ts';
export { admitRequest, loadReplyTable, openSession, saveReplyTable, useSession } from '../rpc/reply-table.ts';
export type { OnceHeader, RepliesOf, ReplyTable } from '../rpc/reply-table.ts';

// Observers, and the narrators that describe failures
export type { DurableView, Observer, OperationRecord, Reporter, WorldView } from '@barksim/sim-core';
export type { Harm, Harms } from '@barksim/sim-core';
export type { Holder, HeldItem, NarratedEvent, Narrator, Sentence } from '@barksim/sim-core';
export { counted } from '@barksim/sim-core';
export { contradictionOf } from '../checks/judge-history.ts';
export type { CreateObserver } from '../checks/observers.ts';
export type { LivenessCore } from '@barksim/sim-core';
export type { LivenessOptions } from '../checks/liveness.ts';

// Custom faults
export { findFaultDefinition, shuffled, targetsOf } from '@barksim/sim-core';
export type { FaultBudget, Plan, PlantedBug, RandomStreams, Target } from '@barksim/sim-core';
export type { FaultDrawing } from '../random-faults/kinds/drawing.ts';
export type { FaultOptions } from '../faults.ts';
export {
  drawnKinds,
  drawSwarmFaults,
  type DrawFaults,
  type SwarmExceptions,
} from '../random-faults/draw-swarm-faults.ts';
export { withSurvivors, type SurvivorOptions } from '../random-faults/draw-survivors.ts';
export { drawSeries, type SeriesOptions } from '../random-faults/series.ts';
export { pickSituations, pickSpecialRun, type Situation } from '../random-faults/situations.ts';
export type { DrawPurpose, Trigger, TriggerOf } from '@barksim/sim-core';
export {
  drawTriggers,
  drawsTriggers,
  type TriggerMoment,
  type TriggerOptions,
} from '../random-faults/draw-triggers.ts';

// Shrinking
export type { Simplification } from '@barksim/sim-core';
export { lastFaultEndMicros, simplifySettings, startFaultsEarlier, type SettingsChange } from '../simplifications.ts';

// Networks, disks, clocks and load
export { QUIET_LINK } from '@barksim/sim-core';
export type {
  CapacityOptions,
  DelayShape,
  DiskOptions,
  LinkOptions,
  NetworkOptions,
  NodeClockOptions,
} from '@barksim/sim-core';

// History checkers and their models
export * from '@barksim/checkers';
