/** Observers, which check many properties at the speed of the engine, and narrators, which tell their failures. */
export { NO_EXCEPTION } from '@barksim/sim-core';
export type { DurableView, Observer, Reporter, ViolationEvents, WorldView } from '@barksim/sim-core';
export type { CreateObserver } from '../scenario-options.ts';
export type { Deadline } from '../properties/observers.ts';
export type { Finding, RunFacts } from '../properties/property.ts';

// Histories
export type { History, OperationRecord, Outcome } from '@barksim/sim-core';
export { contradictionOf } from '../properties/history-properties.ts';

// Narrators
export type { NarratedEvent, Narrator, Sentence, TraceLine } from '@barksim/sim-core';
