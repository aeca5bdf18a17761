/** Observers, which check many properties at the speed of the engine, and narrators, which tell their failures. */
export { NO_EXCEPTION } from '@barksim/sim-core';
export type { DurableView, Observer, Reporter, ViolationEvents, WorldView } from '@barksim/sim-core';
export type { CreateObserver } from '../checks/observers.ts';

// Histories
export type { History, OperationRecord, Outcome } from '@barksim/sim-core';
export { contradictionOf } from '../checks/history-properties.ts';

// Narrators
export type { NarratedEvent, Narrator, Sentence, TraceLine } from '@barksim/sim-core';
