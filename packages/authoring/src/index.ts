/** The exports that most scenarios need. The rest of the public API is in `entries/`. */
// This import adds more fault kinds to the `Fault` type.
import './random-faults/kinds/programs.ts';

// Scenarios
export { defineScenario } from './define-scenario.ts';
export type { ScenarioOptions } from './scenario-options.ts';
export { group } from './groups.ts';
export type { NodeView } from './node-view.ts';
export type { Fault, FaultKind, Scenario, Survivors } from '@barksim/sim-core';

// Programs
export { program, type Node, type Program } from './program.ts';
export type { NodeId, OperationId, RandomStream, TimerId } from '@barksim/sim-core';

// Time
export type { Duration } from './duration.ts';
export { DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND, type Micros } from '@barksim/sim-core';

// Clients
export {
  counterClients,
  holdsLock,
  lockClients,
  queueClients,
  registerClients,
  setClients,
  storeClients,
  transactionClients,
} from './clients/clients.ts';
export type {
  CounterRequest,
  LockRequest,
  QueueRequest,
  RegisterRequest,
  SetRequest,
  StoreRequest,
  TransactionRequest,
} from './clients/clients.ts';
export { createClient } from './clients/client-program.ts';

// Checks
export type { Check } from './checks/check.ts';
export { always, at, eventually } from './checks/conditions.ts';
export { liveness } from './checks/liveness.ts';
export { observer } from './checks/observers.ts';
export type { Moment } from './checks/property.ts';
export {
  linearizable,
  mutualExclusion,
  noLostWrites,
  progress,
  sequentiallyConsistent,
  serializable,
  uniqueResults,
} from './checks/history-properties.ts';
