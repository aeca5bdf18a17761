/** The faults of database servers. Their clients notice them, although the network and the machine are healthy. */
import { NODES_FIELD, type FaultWindow, type Target } from '../../fault-data.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../../time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { hasFeature, type FaultDrawing } from '../fault-drawing.ts';

export interface SlowCommitsFault extends FaultWindow {
  readonly kind: 'slow-commits';
  readonly nodes: readonly Target[];
  readonly extraMicros: Micros;
}

export const slowCommits: FaultDefinition<SlowCommitsFault> = {
  kind: 'slow-commits',
  family: 'load',
  summary: 'the commits of a database take longer, and hold their locks meanwhile',
  source: 'cloud disks that have used up their credits; synchronous replicas that fall behind',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time of each sync of the log' }],
  needs: 'database',
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const extraMicros = random.int(20 * MILLISECOND, random.pick([300 * MILLISECOND, 2 * SECOND]));
    return [{ kind: 'slow-commits', nodes: drawDatabase(drawing), extraMicros, at, until }];
  },
  inWords: ({ nodes, extraMicros }, namesOf) =>
    `each commit of ${namesOf(nodes)} takes ${formatDuration(extraMicros)} longer`,
  applyToNode({ extraMicros }, node) {
    node.databaseLoad = { ...node.databaseLoad, extraCommitMicros: node.databaseLoad.extraCommitMicros + extraMicros };
  },
};

export interface TerminatedSessionsFault {
  readonly kind: 'terminated-sessions';
  readonly at: Micros;
  readonly nodes: readonly Target[];
}

export const terminatedSessions: FaultDefinition<TerminatedSessionsFault> = {
  kind: 'terminated-sessions',
  family: 'load',
  summary: 'a database ends the sessions of all clients, and rolls back their transactions',
  source: 'maintenance and failovers of managed databases; `pg_terminate_backend`, `CLIENT KILL`',
  fields: [NODES_FIELD],
  needs: 'database',
  isMomentary: true,
  frequency: 'often',
  draw: (drawing) => [{ kind: 'terminated-sessions', nodes: drawDatabase(drawing), at: drawing.at }],
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} ends the sessions of all clients`,
  begin(_fault, nodes) {
    for (const { isUp, nodeKind, state } of nodes) if (isUp) nodeKind.terminateSessions?.(state);
  },
};

export interface TooManyConnectionsFault extends FaultWindow {
  readonly kind: 'too-many-connections';
  readonly nodes: readonly Target[];
}

export const tooManyConnections: FaultDefinition<TooManyConnectionsFault> = {
  kind: 'too-many-connections',
  family: 'load',
  summary: 'a database has no free slot, and refuses new sessions with an error',
  source: 'other services that scale up and exhaust `max_connections` or `maxclients`',
  fields: [NODES_FIELD],
  needs: 'database',
  frequency: 'often',
  draw(drawing) {
    const { at, until } = drawing;
    return [{ kind: 'too-many-connections', nodes: drawDatabase(drawing), at, until }];
  },
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} refuses new sessions, because it has too many`,
  applyToNode(_fault, node) {
    node.databaseLoad = { ...node.databaseLoad, isFull: true };
  },
};

/** Returns no node if the faults of the scenario spare all databases. */
function drawDatabase({ random, cluster }: FaultDrawing): Target[] {
  const databases = cluster.servers.filter((node) => hasFeature(cluster, 'database', node));
  return databases.length === 0 ? [] : [random.pick(databases)];
}
