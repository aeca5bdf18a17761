/** Properties that must hold within a time limit after the last fault. */
import { isCorrupt, type BarkfsOptions, type ChunkMetadata, type ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import { at, formatMicros, type Check, type Micros, type NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import { hasAllBlocks } from './properties/models/lost-blocks.ts';
import { activeServers, countRacks } from './properties/placement-checks.ts';
import { findReplica } from './properties/models/replica-view.ts';
import { faultsExplainDataLoss, findUnavailableChunk } from './properties/models/unavailable-chunks.ts';
import { findFailedOperation } from './last-operations.ts';
import { findLeadingMaster, newestMetadata, type LeadingMaster } from './masters.ts';
import {
  DRAINED,
  PLACEMENT,
  REPLICATION_RESTORED,
  SERVERS_REGISTERED,
  USABLE_AGAIN,
} from './properties/property-names.ts';
import { clusterOptions, type BarkfsSettings } from './settings.ts';

type FindProblem = (view: WorldView) => string | undefined;
type IsMisplaced = (holders: readonly NodeId[], active: readonly NodeId[]) => boolean;

export function barkfsDeadlines(settings: BarkfsSettings): Check[] {
  const options = clusterOptions(settings);
  const { quietFromMicros, registrationBoundMicros, replicationBoundMicros, lastOperationsBoundMicros } = settings;
  if (quietFromMicros === null) return [];
  const deadlines: Check[] = [];
  const add = (boundMicros: Micros, name: string, expected: string, findProblem: FindProblem): void => {
    const atMicros = quietFromMicros + boundMicros;
    deadlines.push(at(atMicros, { name, expected }, (_nodes, { view }) => findProblem(view) ?? true));
  };
  const within = (boundMicros: Micros): string => `within ${formatMicros(boundMicros)} of the last fault`;
  const inTime = within(replicationBoundMicros);
  const lacksRacks: IsMisplaced = (holders, active) =>
    countRacks(options, holders) < Math.min(2, holders.length, countRacks(options, active));
  const isUndrained: IsMisplaced = (holders, active) =>
    active.length >= holders.length && holders.some((server) => !active.includes(server));
  add(
    registrationBoundMicros,
    SERVERS_REGISTERED,
    `every running chunk server has registered all its replicas with the master ${within(registrationBoundMicros)}`,
    (view) => findUnregistered(view, options, options.chunkServers),
  );
  add(
    replicationBoundMicros,
    REPLICATION_RESTORED,
    `every chunk with no lost blocks is fully replicated ${inTime}; finding a corrupt replica restarts this timer`,
    (view) => findUnderReplicated(view, options, replicationBoundMicros),
  );
  add(replicationBoundMicros, PLACEMENT, `every chunk spans two racks ${inTime}`, (view) =>
    findMisplaced(view, options, lacksRacks),
  );
  add(
    replicationBoundMicros,
    DRAINED,
    `draining servers have no current replicas ${inTime}, if there are enough other servers`,
    (view) => findMisplaced(view, options, isUndrained),
  );
  if (lastOperationsBoundMicros !== undefined) {
    add(
      lastOperationsBoundMicros,
      USABLE_AGAIN,
      `every client has created a file, written to it and read the data back ${within(lastOperationsBoundMicros)}`,
      (view) => {
        const failure = findFailedOperation(view, settings.workloads, options);
        if (!faultsExplainDataLoss(view, options)) return failure ?? findUnavailableChunk(view, options);
        // Operations on a lost chunk fail at once, unless they're waiting for a server that may have it.
        return options.chunkServers.every((server) => view.isUp(server)) ? failure : undefined;
      },
    );
  }
  return deadlines;
}

/** Describes the first running server or replica that the leader doesn't know about, if there is one. */
export function findUnregistered(
  view: WorldView,
  options: BarkfsOptions,
  servers: readonly NodeId[],
): string | undefined {
  const master = findLeadingMaster(view, options);
  if (master === undefined) return 'the masters have no leader';
  for (const server of servers) {
    if (!view.isUp(server)) continue;
    const state: ChunkServerState = view.stateOf(server);
    const live = master.leading.servers.get(server);
    if (live === undefined || live.session !== state.session) {
      return `${view.nameOf(server)} is up, but not registered`;
    }
    for (const replica of state.replicas.values()) {
      const coordination = master.leading.coordination.get(replica.handle);
      const isKnown =
        coordination === undefined ||
        coordination.replicas.some((other) => other.server === server && other.version === replica.version);
      const isNew = view.monotonicClockOf(server) - replica.adoptedAt < options.serverTimeoutMicros;
      if (!isKnown && !isNew && isWanted(master, replica.handle, replica.version)) {
        const chunk = `chunk ${replica.handle} at version ${replica.version}`;
        return `${view.nameOf(server)} has ${chunk}, but the master doesn't know about it`;
      }
    }
  }
  return undefined;
}

/** Whether the master needs the replica. It may ignore stale ones that are about to be deleted. */
function isWanted(master: LeadingMaster, handle: number, version: number): boolean {
  const chunk = master.metadata.chunks.get(handle);
  return chunk !== undefined && version >= chunk.version;
}

function findUnderReplicated(view: WorldView, options: BarkfsOptions, boundMicros: Micros): string | undefined {
  const metadata = newestMetadata(view, options);
  const up = options.chunkServers.filter((server) => view.isUp(server));
  for (const chunk of metadata.chunks.values()) {
    const wanted = Math.min(chunk.replicationGoal, up.length);
    const holders = up.filter((server) => holdsCurrentReplica(view, server, chunk, boundMicros));
    if (holders.length >= wanted) continue;
    if (chunk.version > 0 && hasAllBlocks(view, options, chunk)) {
      const names = holders.map((server) => view.nameOf(server)).join(', ');
      const count = `${holders.length} of ${wanted} replicas`;
      return `chunk ${chunk.handle} at version ${chunk.version} has ${count}, on ${names}`;
    }
  }
  return undefined;
}

/** Describes the first chunk that is fully replicated but sits on the wrong servers, if there is one. */
function findMisplaced(view: WorldView, options: BarkfsOptions, isMisplaced: IsMisplaced): string | undefined {
  const metadata = newestMetadata(view, options);
  const active = activeServers(view, options, metadata);
  for (const chunk of metadata.chunks.values()) {
    const holders = options.chunkServers.filter(
      (server) => view.isUp(server) && holdsCurrentReplica(view, server, chunk, 0),
    );
    if (chunk.version === 0 || holders.length !== chunk.replicationGoal || !isMisplaced(holders, active)) continue;
    return `chunk ${chunk.handle} is on ${holders.map((server) => view.nameOf(server)).join(', ')}`;
  }
  return undefined;
}

/**
 * Whether the server has a current replica. To allow time for a repair, a corrupt replica still counts for
 * `boundMicros` after the corruption is detected.
 */
function holdsCurrentReplica(view: WorldView, server: NodeId, chunk: ChunkMetadata, boundMicros: Micros): boolean {
  const replica = (view.stateOf(server) as ChunkServerState).replicas.get(chunk.handle);
  if (replica === undefined) return false;
  return isCorrupt(replica)
    ? view.monotonicClockOf(server) - replica.corruptSince < boundMicros
    : (findReplica(view, server, chunk.handle)?.version ?? -1) >= chunk.version;
}
