/** Every kind of fault that barksim supports, including those for processes and servers. */
import { SERVICE_FAULTS } from '@barksim/services/faults';
import { FAULT_DEFINITIONS, sortFaultKinds, type FaultDefinition } from '@barksim/sim-core';

export const ALL_FAULTS: readonly FaultDefinition[] = sortFaultKinds([...FAULT_DEFINITIONS, ...SERVICE_FAULTS]);
