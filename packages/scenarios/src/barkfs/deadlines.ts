/** Properties that must hold within a time limit after the last fault. */
import { isCorrupt, type BarkfsOptions, type ChunkMetadata, type ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import { at, formatMicros, type Check, type Micros, type NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import { mayBeUnavailable } from './properties/models/excuses.ts';
import { hasAllBlocks } from './properties/models/lost-blocks.ts';
import { activeServers, countRacks } from './properties/placement-checks.ts';
import { findReplica } from './properties/models/replica-view.ts';
import { findFailedOperation } from './last-operations.ts';
import { findLeadingMaster, newestMetadata, type LeadingMaster } from './masters.ts';
import {
  DRAINED,
  PLACEMENT,
  PROMPT,
  REPLICATION_RESTORED,
  SERVERS_REGISTERED,
  SUCCESS_AFTER_FAULTS,
  USABLE_AGAIN,
} from './properties/property-names.ts';
import { findSlowOperation, findUnsuccessfulOperation } from './quiet-operations.ts';
import { clusterOptions, type BarkfsSettings } from './settings.ts';

export function barkfsDeadlines(settings: BarkfsSettings): Check[] {
  const options = clusterOptions(settings);
  const { quietFromMicros, registrationBoundMicros, replicationBoundMicros, lastOperationsBoundMicros } = settings;
  if (quietFromMicros === null) return [];
  const deadlines: Check[] = [
    at(
      quietFromMicros + registrationBoundMicros,
      {
        name: SERVERS_REGISTERED,
        expected: `every running chunk server is registered, with all its replicas, within ${formatMicros(registrationBoundMicros)} after the last fault`,
      },
      (_nodes, { view }) => findUnregistered(view, options, options.chunkServers) ?? true,
    ),
    at(
      quietFromMicros + replicationBoundMicros,
      {
        name: REPLICATION_RESTORED,
        expected: `every chunk that has lost no block has the intended number of replicas within ${formatMicros(replicationBoundMicros)} after the last fault, or after corruption was detected`,
      },
      (_nodes, { view }) => findUnderReplicated(view, options, replicationBoundMicros) ?? true,
    ),
    at(
      quietFromMicros + replicationBoundMicros,
      {
        name: PLACEMENT,
        expected: `every chunk is in two racks within ${formatMicros(replicationBoundMicros)} after the last fault`,
      },
      (_nodes, { view }) =>
        findMisplaced(
          view,
          options,
          (holders, active) => countRacks(options, holders) < Math.min(2, holders.length, countRacks(options, active)),
        ) ?? true,
    ),
    at(
      quietFromMicros + replicationBoundMicros,
      {
        name: DRAINED,
        expected: `draining servers have no current replicas within ${formatMicros(replicationBoundMicros)} after the last fault, if there are enough other servers`,
      },
      (_nodes, { view }) =>
        findMisplaced(
          view,
          options,
          (holders, active) => active.length >= holders.length && holders.some((server) => !active.includes(server)),
        ) ?? true,
    ),
  ];
  if (lastOperationsBoundMicros !== undefined) {
    deadlines.push(
      at(
        quietFromMicros + lastOperationsBoundMicros,
        {
          name: USABLE_AGAIN,
          expected: `every client has created a file, written to it and read the data back within ${formatMicros(lastOperationsBoundMicros)} after the last fault`,
        },
        (_nodes, { view }) =>
          lacksChunkByFaults(view, options)
            ? true
            : (findFailedOperation(view, settings.workloads, options) ?? findUnavailableChunk(view, options) ?? true),
      ),
    );
    deadlines.push(
      at(
        quietFromMicros + lastOperationsBoundMicros,
        {
          name: SUCCESS_AFTER_FAULTS,
          expected:
            'every operation that started after the last fault has succeeded, or was refused because of its paths',
        },
        (_nodes, { view }) =>
          findUnsuccessfulOperation(view, quietFromMicros, lacksChunkByFaults(view, options), options) ?? true,
      ),
    );
  }
  const { operationBoundMicros } = settings;
  if (operationBoundMicros !== undefined) {
    deadlines.push(
      at(
        quietFromMicros + (lastOperationsBoundMicros ?? replicationBoundMicros),
        { name: PROMPT, expected: `without faults, every operation ends within ${formatMicros(operationBoundMicros)}` },
        (_nodes, { view }) => findSlowOperation(view, quietFromMicros, operationBoundMicros) ?? true,
      ),
    );
  }
  return deadlines;
}

/** Returns why one of these servers is not registered with all its replicas, or undefined. */
export function findUnregistered(
  view: WorldView,
  options: BarkfsOptions,
  servers: readonly NodeId[],
): string | undefined {
  const master = findLeadingMaster(view, options);
  if (master === undefined) return 'no master leads';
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
        return `${view.nameOf(server)} has chunk ${replica.handle} at version ${replica.version}, but the master does not know it`;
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
      return `chunk ${chunk.handle} at version ${chunk.version} has ${holders.length} of ${wanted} replicas, on ${names}`;
    }
  }
  return undefined;
}

/** Returns a chunk with the intended number of intact replicas that is on the wrong servers, or undefined. */
function findMisplaced(
  view: WorldView,
  options: BarkfsOptions,
  isMisplaced: (holders: readonly NodeId[], active: readonly NodeId[]) => boolean,
): string | undefined {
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

/** Names a chunk with a block that no running server has intact, if there is one. Operations on it may fail. */
export function findUnavailableChunk(view: WorldView, options: BarkfsOptions): string | undefined {
  const [lost] = unavailableChunks(view, options);
  return lost && `chunk ${lost.handle} has no usable replica`;
}

/** Whether a chunk is unavailable, and the faults explain each such chunk. Only this excuses failed reads and writes. */
export function lacksChunkByFaults(view: WorldView, options: BarkfsOptions): boolean {
  const lost = unavailableChunks(view, options);
  return lost.length > 0 && lost.every((chunk) => mayBeUnavailable(view, options, chunk));
}

function unavailableChunks(view: WorldView, options: BarkfsOptions): ChunkMetadata[] {
  return Array.from(newestMetadata(view, options).chunks.values()).filter(
    (chunk) => chunk.version > 0 && !hasAllBlocks(view, options, chunk),
  );
}

/**
 * Whether the server has a current replica. A corrupt replica still counts until `boundMicros` after the corruption was
 * detected, because it cannot be repaired earlier.
 */
function holdsCurrentReplica(view: WorldView, server: NodeId, chunk: ChunkMetadata, boundMicros: Micros): boolean {
  const replica = (view.stateOf(server) as ChunkServerState).replicas.get(chunk.handle);
  if (replica === undefined) return false;
  return isCorrupt(replica)
    ? view.monotonicClockOf(server) - replica.corruptSince < boundMicros
    : (findReplica(view, server, chunk.handle)?.version ?? -1) >= chunk.version;
}
