/** The faults of database servers. Their clients notice them, although the network and the machine are healthy. */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import {
  formatDuration,
  NODES_FIELD,
  type Fault,
  type Micros,
  type ProgramFaultKind,
  type RuntimeProbe,
} from '@barksim/sim-core';

const slowCommits: AddedFaultKind<'slow-commits'> = {
  kind: 'slow-commits',
  family: 'load',
  summary: 'the commits of a database take longer, and hold their locks meanwhile',
  source: 'cloud disks that have used up their credits; synchronous replicas that fall behind',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time of each sync of the log' }],
  needs: 'database',
  inWords: ({ nodes, extraMicros }, namesOf) =>
    `each commit of ${namesOf(nodes)} takes ${formatDuration(extraMicros)} longer`,
};

const terminatedSessions: AddedFaultKind<'terminated-sessions'> = {
  kind: 'terminated-sessions',
  family: 'load',
  summary: 'a database ends the sessions of all clients, and rolls back their transactions',
  source: 'maintenance and failovers of managed databases; `pg_terminate_backend`, `CLIENT KILL`',
  fields: [NODES_FIELD],
  needs: 'database',
  isMomentary: true,
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} ends the sessions of all clients`,
};

const tooManyConnections: AddedFaultKind<'too-many-connections'> = {
  kind: 'too-many-connections',
  family: 'load',
  summary: 'a database has no free slot, and refuses new sessions with an error',
  source: 'other services that scale up and exhaust `max_connections` or `maxclients`',
  fields: [NODES_FIELD],
  needs: 'database',
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} refuses new sessions, because it has too many`,
};

export const DATABASE_FAULTS: readonly ProgramFaultKind[] = [slowCommits, terminatedSessions, tooManyConnections];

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
