/** Database faults, which affect clients even though the network and the machine are healthy. */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import { formatDuration, NODES_FIELD, type Fault, type Micros, type RuntimeProbe } from '@barksim/sim-core';

export const DATABASE_FAULTS: readonly AddedFaultKind[] = [
  {
    kind: 'slow-commits',
    family: 'load',
    summary: 'database commits take longer, and hold their locks while they wait',
    source: 'cloud disks that have used up their I/O burst credits; synchronous replicas that fall behind',
    fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time per log sync' }],
    needs: 'database',
    inWords: ({ nodes, extraMicros }, namesOf) =>
      `each commit on ${namesOf(nodes)} takes ${formatDuration(extraMicros)} longer`,
  },
  {
    kind: 'terminated-sessions',
    family: 'load',
    summary: 'a database terminates all client sessions and rolls back their transactions',
    source: 'maintenance and failovers of managed databases; `pg_terminate_backend`, `CLIENT KILL`',
    fields: [NODES_FIELD],
    needs: 'database',
    isMomentary: true,
    inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} terminates all client sessions`,
  },
  {
    kind: 'too-many-connections',
    family: 'load',
    summary: 'a database reaches its connection limit and refuses new sessions with an error',
    source: 'other services that scale up and exhaust `max_connections` or `maxclients`',
    fields: [NODES_FIELD],
    needs: 'database',
    inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} refuses new sessions, because it has too many`,
  },
];

/** The combined effect of the `slow-commits` and `too-many-connections` faults. */
export interface DatabaseLoad {
  readonly extraCommitMicros: Micros;
  readonly isFull: boolean;
}

/** Returns how the active faults affect a node's database. */
export function databaseLoadOf(probe: Pick<RuntimeProbe, 'programFaults'>): DatabaseLoad {
  const faults = probe.programFaults() as readonly Fault[];
  return {
    extraCommitMicros: faults.reduce((sum, fault) => sum + (fault.kind === 'slow-commits' ? fault.extraMicros : 0), 0),
    isFull: faults.some(({ kind }) => kind === 'too-many-connections'),
  };
}
