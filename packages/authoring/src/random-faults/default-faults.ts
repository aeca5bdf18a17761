/** The fault kinds used when a scenario doesn't list any. */
import type { FaultKind } from '@barksim/sim-core';

/** Faults that are common in production. Any that don't apply to a scenario's nodes are skipped. */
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

/** TCP hides these faults from programs, so they're only on by default for processes that use UDP. */
export const DATAGRAM_FAULTS: readonly FaultKind[] = ['loss', 'duplication', 'reorder'];
