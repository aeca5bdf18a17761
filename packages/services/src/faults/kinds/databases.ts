/** The faults of database servers. Their clients notice them, although the network and the machine are healthy. */
import { hasFeature, type AddedFaultKind, type FaultDrawing } from '@barksim/authoring/internal';
import {
  formatDuration,
  MILLISECOND,
  NODES_FIELD,
  SECOND,
  type Fault,
  type FaultWindow,
  type Micros,
  type RuntimeProbe,
  type Target,
} from '@barksim/sim-core';

export interface SlowCommitsFault extends FaultWindow {
  readonly kind: 'slow-commits';
  readonly nodes: readonly Target[];
  readonly extraMicros: Micros;
}

const slowCommits: AddedFaultKind<SlowCommitsFault> = {
  kind: 'slow-commits',
  family: 'load',
  summary: 'the commits of a database take longer, and hold their locks meanwhile',
  source: 'cloud disks that have used up their credits; synchronous replicas that fall behind',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time of each sync of the log' }],
  needs: 'database',
  frequency: 'often',
  drawFields(drawing) {
    const extraMicros = drawing.random.int(20 * MILLISECOND, drawing.random.pick([300 * MILLISECOND, 2 * SECOND]));
    return { nodes: drawDatabase(drawing), extraMicros };
  },
  inWords: ({ nodes, extraMicros }, namesOf) =>
    `each commit of ${namesOf(nodes)} takes ${formatDuration(extraMicros)} longer`,
};

export interface TerminatedSessionsFault {
  readonly kind: 'terminated-sessions';
  readonly at: Micros;
  readonly nodes: readonly Target[];
}

const terminatedSessions: AddedFaultKind<TerminatedSessionsFault> = {
  kind: 'terminated-sessions',
  family: 'load',
  summary: 'a database ends the sessions of all clients, and rolls back their transactions',
  source: 'maintenance and failovers of managed databases; `pg_terminate_backend`, `CLIENT KILL`',
  fields: [NODES_FIELD],
  needs: 'database',
  isMomentary: true,
  frequency: 'often',
  drawFields: (drawing) => ({ nodes: drawDatabase(drawing) }),
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} ends the sessions of all clients`,
};

export interface TooManyConnectionsFault extends FaultWindow {
  readonly kind: 'too-many-connections';
  readonly nodes: readonly Target[];
}

const tooManyConnections: AddedFaultKind<TooManyConnectionsFault> = {
  kind: 'too-many-connections',
  family: 'load',
  summary: 'a database has no free slot, and refuses new sessions with an error',
  source: 'other services that scale up and exhaust `max_connections` or `maxclients`',
  fields: [NODES_FIELD],
  needs: 'database',
  frequency: 'often',
  drawFields: (drawing) => ({ nodes: drawDatabase(drawing) }),
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} refuses new sessions, because it has too many`,
};

/** Returns no node if the faults of the scenario spare all databases. */
function drawDatabase({ random, cluster }: FaultDrawing): Target[] {
  const databases = cluster.servers.filter((node) => hasFeature(cluster, 'database', node));
  return databases.length === 0 ? [] : [random.pick(databases)];
}

export const DATABASE_FAULTS: readonly AddedFaultKind[] = [slowCommits, terminatedSessions, tooManyConnections];

declare global {
  namespace Barksim {
    interface Faults {
      'slow-commits': SlowCommitsFault;
      'terminated-sessions': TerminatedSessionsFault;
      'too-many-connections': TooManyConnectionsFault;
    }
    interface Features {
      /** The node commits writes, and has a session for each client. */
      database: true;
    }
  }
}

/** The effect of the faults `slow-commits` and `too-many-connections`. */
export interface DatabaseLoad {
  readonly extraCommitMicros: Micros;
  readonly isFull: boolean;
}

/** Returns what faults do to the database of a node now. */
export function databaseLoadOf(probe: Pick<RuntimeProbe, 'programFaults'>): DatabaseLoad {
  const faults = probe.programFaults() as readonly Fault[];
  return {
    extraCommitMicros: faults.reduce((sum, fault) => sum + (fault.kind === 'slow-commits' ? fault.extraMicros : 0), 0),
    isFull: faults.some(({ kind }) => kind === 'too-many-connections'),
  };
}
