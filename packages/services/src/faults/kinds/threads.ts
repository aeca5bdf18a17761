/**
 * The faults that let the threads of a Linux program race. Without them, it finishes its work on one input before it
 * gets the next one, unless it sleeps or syncs.
 */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import { formatDuration, NODES_FIELD, type ProgramFaultKind } from '@barksim/sim-core';

const stalledThreads: AddedFaultKind<'stalled-threads'> = {
  kind: 'stalled-threads',
  family: 'processes',
  summary: 'single threads of a Linux program stall before a system call, while the others go on',
  source: 'page faults and busy processors; the chaos mode of rr',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', description: 'probability for each call' },
    { name: 'maxMicros', type: 'micros', description: 'longest stall', details: 'it may outlast the fault' },
  ],
  needs: 'threads',
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes, maxMicros }, namesOf) =>
    `some threads of ${namesOf(nodes)} stall for up to ${formatDuration(maxMicros)}`,
};

const batchedInputs: AddedFaultKind<'batched-inputs'> = {
  kind: 'batched-inputs',
  family: 'processes',
  summary: 'a Linux program wakes up late, and finds several messages and timers at once',
  source: 'containers that have used up their CPU quota; interrupt coalescing',
  fields: [NODES_FIELD, { name: 'maxMicros', type: 'micros', description: 'longest wait of an input' }],
  needs: 'threads',
  inWords: ({ nodes, maxMicros }, namesOf) =>
    `the inputs of ${namesOf(nodes)} wait for up to ${formatDuration(maxMicros)}, and arrive together`,
};

export const THREAD_FAULTS: readonly ProgramFaultKind[] = [stalledThreads, batchedInputs];
