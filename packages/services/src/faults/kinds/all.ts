/** The fault kinds that services add to the engine. Their generators are in `authoring/src/random-faults/kinds`. */
import type { ProgramFaultKind } from '@barksim/sim-core';
import { DATABASE_FAULTS } from './databases.ts';
import { PROCESS_FAULTS } from './processes.ts';
import { THREAD_FAULTS } from './threads.ts';

export const SERVICE_FAULTS: readonly ProgramFaultKind[] = [...DATABASE_FAULTS, ...PROCESS_FAULTS, ...THREAD_FAULTS];
