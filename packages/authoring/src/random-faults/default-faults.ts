/** The faults of a scenario that names no kinds. */
import type { FaultKind } from '@barksim/sim-core';

/** Common faults in production. A swarm leaves out those that the nodes cannot have. */
export const DEFAULT_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'connection-reset',
  'refused-connections',
  'slow-link',
  'deploy',
  'idle-drop',
  'clock-correction',
  'start-date',
  'call-fault',
];

/** TCP hides these from a program, so they are common faults only for processes that use UDP. */
export const DATAGRAM_FAULTS: readonly FaultKind[] = ['loss', 'duplication', 'reorder'];
