/**
 * Generators for the faults that happen inside a process, a database or a Linux program. The `services` package defines
 * their effects, and decides which of them a scenario can use.
 */
import { MILLISECOND, SECOND, type FaultWindow, type Micros, type Target } from '@barksim/sim-core';
import { allNodes, hasFeature, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

interface MomentaryFault<Kind> {
  readonly kind: Kind;
  readonly nodes: readonly Target[];
  readonly at: Micros;
}

type LastingFault<Kind, Fields = unknown> = MomentaryFault<Kind> & FaultWindow & Readonly<Fields>;

declare global {
  namespace Barksim {
    interface Faults {
      'slow-commits': LastingFault<'slow-commits', { extraMicros: Micros }>;
      'terminated-sessions': MomentaryFault<'terminated-sessions'>;
      'too-many-connections': LastingFault<'too-many-connections'>;
      stalls: LastingFault<'stalls', { ppm?: number; stallMicros: Micros }>;
      'slow-thread-pool': LastingFault<'slow-thread-pool', { delayMicros: Micros }>;
      'dead-connection': LastingFault<'dead-connection', { peers: readonly Target[]; occurrence?: number }>;
      'no-keep-alive': LastingFault<'no-keep-alive', { isSilent?: boolean }>;
      'slow-reader': LastingFault<'slow-reader', { delayMicros: Micros }>;
      'dual-stack': LastingFault<'dual-stack'>;
      'stalled-threads': LastingFault<'stalled-threads', { ppm: number; maxMicros: Micros }>;
      'batched-inputs': LastingFault<'batched-inputs', { maxMicros: Micros }>;
    }
    interface Features {
      /** The node commits writes, and keeps a session for each client. */
      database: true;
      /** The node runs a Linux program whose threads barksim can delay. */
      threads: true;
    }
  }
}

type Extent = Omit<LastingFault<string>, 'kind'>;

/** Probabilities and lengths for thread stalls. Longer stalls are rarer, so that the program still makes progress. */
const STALLS = [
  { ppm: 50_000, maxMicros: 5 * MILLISECOND },
  { ppm: 5_000, maxMicros: 100 * MILLISECOND },
  { ppm: 1_000, maxMicros: SECOND },
];

export const PROGRAMS: Generators = {
  'slow-commits': {
    frequency: 'often',
    drawFields(drawing) {
      const extraMicros = drawing.random.int(20 * MILLISECOND, drawing.random.pick([300 * MILLISECOND, 2 * SECOND]));
      return { nodes: drawDatabase(drawing), extraMicros };
    },
  },
  'terminated-sessions': { frequency: 'often', drawFields: (drawing) => ({ nodes: drawDatabase(drawing) }) },
  'too-many-connections': { frequency: 'often', drawFields: (drawing) => ({ nodes: drawDatabase(drawing) }) },
  stalls: {
    isDrawnOnce: true,
    draw({ random, cluster: { servers, dateReaders = servers, endMicros }, at }) {
      if (dateReaders.length === 0) return [];
      const ppm = random.pick([20_000, 100_000, 300_000]);
      // Programs count in milliseconds or seconds, so a stall lasts at least one of those units.
      const unit = random.pick([MILLISECOND, SECOND, SECOND]);
      const stallMicros = unit + random.int(0, unit / MILLISECOND) * MILLISECOND;
      return [{ kind: 'stalls', nodes: [random.pick(dateReaders)], ppm, stallMicros, at, until: endMicros }];
    },
  },
  'slow-thread-pool': {
    isDrawnOnce: true,
    drawFields({ random, cluster: { servers, endMicros }, at }) {
      const delayMicros = random.int(30, 120) * MILLISECOND;
      return { nodes: servers, delayMicros, at, until: endMicros };
    },
  },
  'dead-connection': {
    isDrawnOnce: true,
    drawFields({ random, cluster, at }) {
      const node = random.pick(cluster.servers);
      const peers = allNodes(cluster).filter((id) => id !== node);
      const occurrence = random.int(1, 4);
      return { nodes: [node], peers, occurrence, at, until: cluster.endMicros };
    },
  },
  'no-keep-alive': {
    isDrawnOnce: true,
    drawFields: (drawing) => ({ ...everywhere(drawing), ...(drawing.random.chance(300_000) && { isSilent: true }) }),
  },
  'slow-reader': {
    isDrawnOnce: true,
    drawFields(drawing) {
      const delayMicros = drawing.random.int(5, 150) * MILLISECOND;
      return { ...everywhere(drawing), nodes: [drawing.random.pick(allNodes(drawing.cluster))], delayMicros };
    },
  },
  'dual-stack': {
    frequency: 'often',
    isDrawnOnce: true,
    drawFields: everywhere,
  },
  'stalled-threads': {
    isDrawnOnce: true,
    frequency: 'often',
    drawFields: (drawing) => ({ ...throughout(drawing), ...drawing.random.pick(STALLS) }),
  },
  'batched-inputs': {
    isDrawnOnce: true,
    frequency: 'often',
    drawFields: (drawing) => ({ ...throughout(drawing), maxMicros: drawing.random.pick([5, 20, 100]) * MILLISECOND }),
  },
};

/** Picks one database, or none if the scenario exempts all databases from faults. */
function drawDatabase({ random, cluster }: FaultDrawing): Target[] {
  const databases = cluster.servers.filter((node) => hasFeature(cluster, 'database', node));
  return databases.length === 0 ? [] : [random.pick(databases)];
}

/** Targets all nodes for as long as possible, for faults that model a permanent trait of the environment. */
function everywhere({ cluster }: FaultDrawing): Extent {
  return { nodes: allNodes(cluster), at: 0, until: cluster.endMicros };
}

/** Targets all servers for the whole fault period, so that the fault overlaps with others, such as a leader crash. */
function throughout({ cluster }: FaultDrawing): Extent {
  return { nodes: cluster.servers, at: 0, until: cluster.endMicros };
}
