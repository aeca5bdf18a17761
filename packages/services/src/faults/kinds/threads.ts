/**
 * Faults that make a Linux program's threads race. Without them, the program finishes handling one input before it
 * receives the next, unless it sleeps or syncs.
 */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import { formatDuration, NODES_FIELD } from '@barksim/sim-core';

export const THREAD_FAULTS: readonly AddedFaultKind[] = [
  {
    kind: 'stalled-threads',
    family: 'processes',
    summary: 'individual threads in a Linux program stall before a system call while the others keep running',
    source: 'page faults and busy CPUs; chaos mode in rr',
    fields: [
      NODES_FIELD,
      { name: 'ppm', type: 'ppm', description: 'probability per system call' },
      { name: 'maxMicros', type: 'micros', description: 'longest stall', details: 'it may outlast the fault' },
    ],
    needs: 'threads',
    impairs: ({ nodes }) => nodes,
    inWords: ({ nodes, maxMicros }, namesOf) =>
      `some threads on ${namesOf(nodes)} stall for up to ${formatDuration(maxMicros)}`,
  },
  {
    kind: 'batched-inputs',
    family: 'processes',
    summary: 'a Linux program wakes up late, and has to handle several messages and expired timers at once',
    source: 'containers that have used up their CPU quota; interrupt coalescing',
    fields: [
      NODES_FIELD,
      { name: 'maxMicros', type: 'micros', description: 'longest time that a message or timer is delayed' },
    ],
    needs: 'threads',
    inWords: ({ nodes, maxMicros }, namesOf) =>
      `inputs to ${namesOf(nodes)} wait for up to ${formatDuration(maxMicros)}, and arrive together`,
  },
];
