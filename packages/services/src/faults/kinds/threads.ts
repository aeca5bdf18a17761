/**
 * The faults that let the threads of a Linux program race. Without them, it finishes its work on one input before it
 * gets the next one, unless it sleeps or syncs.
 */
import type { AddedFaultKind, FaultDrawing } from '@barksim/authoring/internal';
import {
  formatDuration,
  MILLISECOND,
  NODES_FIELD,
  SECOND,
  type FaultWindow,
  type Micros,
  type Target,
} from '@barksim/sim-core';

interface ThreadFault extends FaultWindow {
  readonly nodes: readonly Target[];
  readonly maxMicros: Micros;
}

export interface StalledThreadsFault extends ThreadFault {
  readonly kind: 'stalled-threads';
  readonly ppm: number;
}

/** The longer the stalls, the rarer they are, so that the program still gets on. */
const STALLS = [
  { ppm: 50_000, maxMicros: 5 * MILLISECOND },
  { ppm: 5_000, maxMicros: 100 * MILLISECOND },
  { ppm: 1_000, maxMicros: SECOND },
];

const stalledThreads: AddedFaultKind<StalledThreadsFault> = {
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
  isDrawnOnce: true,
  frequency: 'often',
  drawFields: (drawing) => ({ ...throughout(drawing), ...drawing.random.pick(STALLS) }),
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes, maxMicros }, namesOf) =>
    `some threads of ${namesOf(nodes)} stall for up to ${formatDuration(maxMicros)}`,
};

export interface BatchedInputsFault extends ThreadFault {
  readonly kind: 'batched-inputs';
}

const batchedInputs: AddedFaultKind<BatchedInputsFault> = {
  kind: 'batched-inputs',
  family: 'processes',
  summary: 'a Linux program wakes up late, and finds several messages and timers at once',
  source: 'containers that have used up their CPU quota; interrupt coalescing',
  fields: [NODES_FIELD, { name: 'maxMicros', type: 'micros', description: 'longest wait of an input' }],
  needs: 'threads',
  isDrawnOnce: true,
  frequency: 'often',
  drawFields: (drawing) => ({ ...throughout(drawing), maxMicros: drawing.random.pick([5, 20, 100]) * MILLISECOND }),
  inWords: ({ nodes, maxMicros }, namesOf) =>
    `the inputs of ${namesOf(nodes)} wait for up to ${formatDuration(maxMicros)}, and arrive together`,
};

/** A race also needs another fault, such as one that causes an election. */
function throughout({ cluster }: FaultDrawing): Omit<ThreadFault, 'maxMicros'> {
  return { nodes: cluster.servers, at: 0, until: cluster.endMicros };
}

export const THREAD_FAULTS: readonly AddedFaultKind[] = [stalledThreads, batchedInputs];

declare global {
  namespace Barksim {
    interface Faults {
      'stalled-threads': StalledThreadsFault;
      'batched-inputs': BatchedInputsFault;
    }
    interface Features {
      /** The node runs a Linux program whose threads barksim may hold up. */
      threads: true;
    }
  }
}
