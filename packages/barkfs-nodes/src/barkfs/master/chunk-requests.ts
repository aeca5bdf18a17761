/**
 * Tells clients where to read and write a chunk. Clients wait while the master creates the chunk, grants a lease on it,
 * or raises its version to block writes.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import { allBlocks } from '../corrupt-blocks.ts';
import { LAST_CHUNK, NO_SERVER, type ChunkLocation, type ChunkVersion, type RequestOf } from '../messages.ts';
import { countWrittenChunks, isFenced, isSettled, isUnwritten, readableChunk } from '../metadata/chunks.ts';
import type { ChunkMetadata, FileMetadata } from '../metadata/master-metadata.ts';
import { resolveFile } from '../metadata/namespace.ts';
import type { Errno, OperationOf, OperationResult } from '../metadata/operations.ts';
import { isInside } from '../metadata/path.ts';
import { policyOf } from '../options.ts';
import { corruptCurrentReplicas, findLostBlocks, usableReplicas } from './damaged-chunks.ts';
import { currentLease } from './leases.ts';
import { coordinationOf, currentServers } from './master-context.ts';
import type { ChunkCoordination, Master, MasterHost, MasterNode, WaitingClient } from './master-state.ts';
import { serverLoads } from './placement.ts';
import { roundCandidates, startFence, startRound } from './version-rounds.ts';

/** The maximum number of subsequent chunks whose locations are sent along with the requested one. */
const MAX_FOLLOWING_CHUNKS = 16;

export function onFindLocations(master: Master, message: RequestOf<'find-locations'>, client: NodeId): void {
  const { request, path, index, failedVersion } = message;
  const file = resolveFile(master.machine, path);
  if (typeof file === 'string') return master.host.send(client, { type: 'chunk-not-found', request, errno: file });
  const { fileId } = file;
  const chunkCount = countWrittenChunks(master.machine, file);
  if (index >= chunkCount) return master.host.send(client, { type: 'chunk-not-found', request, errno: 'EOF', fileId });
  const waiting: WaitingClient = { client, request, reads: true, fileId, index, failedVersion };
  const location = findLocation(master, file, waiting);
  if (location === undefined) return addWaitingClient(master, chunkFor(master, file, waiting), waiting);
  const count = Math.min(message.following, MAX_FOLLOWING_CHUNKS, chunkCount - index - 1);
  const following: ChunkLocation[] = [];
  for (let next = index + 1; next <= index + count; next += 1) {
    const other = findLocation(master, file, { ...waiting, index: next, failedVersion: 0 });
    if (other !== undefined) following.push(other);
  }
  master.host.send(client, { type: 'chunk-found', request, following, ...location });
}

/** Tells a client which server is the chunk's primary (GFS §3.1, steps 1 and 2). */
export function onFindPrimary(master: Master, message: RequestOf<'find-primary'>, client: NodeId): void {
  const { host } = master;
  const { request, path, failedVersion } = message;
  const file = resolveFile(master.machine, path);
  if (typeof file === 'string') return host.send(client, { type: 'chunk-not-found', request, errno: file });
  const { fileId } = file;
  const index = resolveChunkIndex(message, file);
  if (index > file.chunks.length) return host.send(client, { type: 'chunk-not-found', request, errno: 'EOF', fileId });
  if (isRevoking(master, path, host.clock.monotonic())) return host.send(client, { type: 'overloaded', request });
  const waiting: WaitingClient = { client, request, reads: false, fileId, index, failedVersion };
  const chunk = master.machine.chunks.get(file.chunks[index] ?? 0);
  if (chunk === undefined || chunk.isShared) addChunk(master, path, waiting);
  else addWaitingClient(master, chunk, waiting);
}

function resolveChunkIndex(message: RequestOf<'find-primary'>, file: FileMetadata): number {
  const isOtherFile = message.after !== 0 && file.chunks[message.index - 1] !== message.after;
  return message.index === LAST_CHUNK || isOtherFile ? Math.max(0, file.chunks.length - 1) : message.index;
}

/** Whether a snapshot is waiting for the leases on this path to be revoked. */
function isRevoking({ leading }: MasterNode, path: string, now: Micros): boolean {
  for (const [source, until] of leading.revoking) {
    if (now > until) leading.revoking.delete(source);
    else if (path === source || isInside(path, source)) return true;
  }
  return false;
}

function chunkFor({ machine }: MasterNode, file: FileMetadata, { reads, index }: WaitingClient): ChunkMetadata {
  const handle = file.chunks[index]!;
  return reads ? readableChunk(machine, handle) : machine.chunks.get(handle)!;
}

/** Returns the chunk location to send to a client, or undefined if the client has to wait. */
function findLocation(master: Master, file: FileMetadata, waiting: WaitingClient): ChunkLocation | undefined {
  const { rules, host } = master;
  const { reads, fileId, index, failedVersion } = waiting;
  const chunk = chunkFor(master, file, waiting);
  const { handle, version } = chunk;
  const coordination = coordinationOf(master, handle);
  const chunkCount = countWrittenChunks(master.machine, file);
  const at = (primary: NodeId, replicas: NodeId[], lostBlocks: number[] = []): ChunkLocation => ({
    index,
    fileId,
    handle,
    version,
    primary,
    replicas,
    lostBlocks,
    chunkCount,
  });
  const isFinal = isFenced(chunk) && isSettled(chunk);
  const mayReadAny = master.options.barkfs.consistency === 'paper' || isFinal || isUnwritten(chunk);
  if (reads && mayReadAny && chunk.origin === null) {
    const good = currentServers(rules, coordination, chunk);
    if (good.length > 0) return at(NO_SERVER, good);
    const corrupt = corruptCurrentReplicas(coordination, chunk).map(({ server }) => server);
    return at(NO_SERVER, corrupt, findLostBlocks(master, chunk, host.clock.monotonic()));
  }
  const lease = currentLease(coordination, chunk);
  if (lease === null || !lease.confirmed || version <= failedVersion) return undefined;
  // The primary has the latest data for its version, even after its lease has expired.
  return reads || host.clock.monotonic() <= lease.expiresAt ? at(lease.primary, lease.replicas.slice()) : undefined;
}

function addWaitingClient(master: Master, chunk: ChunkMetadata, waiting: WaitingClient): void {
  const coordination = coordinationOf(master, chunk.handle);
  // `failedVersion` may refer to a different chunk, whose version was higher.
  enqueue(coordination.waiting, { ...waiting, failedVersion: Math.min(waiting.failedVersion, chunk.version) });
  serveWaitingClients(master, coordination);
}

/** Queues a request unless it is already queued. */
function enqueue(queue: WaitingClient[], waiting: WaitingClient): void {
  const isKnown = queue.some(({ client, request }) => client === waiting.client && request === waiting.request);
  if (!isKnown) queue.push(waiting);
}

/**
 * Replies to the clients that can now be served. If any are still waiting, starts raising the chunk's version, which
 * grants a lease for writers or blocks writes for readers.
 */
export function serveWaitingClients(master: Master, coordination: ChunkCoordination): void {
  const { host } = master;
  replyToWaitingClients(master, coordination);
  refuseIfLost(master, coordination);
  const { handle, waiting, round, clone } = coordination;
  if (waiting.length === 0) return;
  master.leading.busy.add(handle);
  if (round !== null || clone !== null) return;
  const chunk = master.machine.chunks.get(handle)!;
  const lease = currentLease(coordination, chunk);
  const isConfirming =
    lease?.confirmed === false && host.clock.monotonic() <= lease.grantedAt + master.options.barkfs.roundTimeoutMicros;
  if (isConfirming) return;
  const hasWriter = waiting.some(({ reads }) => !reads);
  if (hasWriter) requestLease(master, coordination, chunk);
  // Even a reader needs disk space if the chunk is yet to be copied.
  if (coordination.round === null && (hasWriter || chunk.origin !== null)) makeRoom(master, coordination, chunk);
  if (waiting.some(({ reads }) => reads)) startFence(master, chunk, 'clients');
}

/**
 * Fails waiting clients with `EIO` if the chunk has a lost block. Such a chunk can't be repaired, written or copied,
 * but its surviving blocks can still be read.
 */
function refuseIfLost(master: Master, coordination: ChunkCoordination): void {
  if (coordination.waiting.length === 0) return;
  const chunk = master.machine.chunks.get(coordination.handle)!;
  const stored = master.machine.chunks.get(chunk.origin?.source ?? 0) ?? chunk;
  const lostCount = findLostBlocks(master, stored, master.host.clock.monotonic()).length;
  if (lostCount === 0) return;
  // Readers keep waiting if the surviving blocks may be on a server that is down. This doesn't apply to a chunk that is
  // yet to be copied, because copying needs every block of the source.
  const hasRemains =
    usableReplicas(coordination.replicas, chunk).length > 0 ||
    (stored === chunk && lostCount < allBlocks(master.options.barkfs).length);
  refuseWaitingClients(coordination, 'EIO', ({ reads }) => !reads || !hasRemains, master.host);
}

function refuseWaitingClients(
  coordination: ChunkCoordination,
  errno: Errno,
  isRefused: (waiting: WaitingClient) => boolean,
  host: MasterHost,
): void {
  for (const { client, request } of coordination.waiting.filter(isRefused))
    host.send(client, { type: 'chunk-not-found', request, errno });
  coordination.waiting = coordination.waiting.filter((waiting) => !isRefused(waiting));
}

export function replyToWaitingClients(master: Master, coordination: ChunkCoordination): void {
  coordination.waiting = coordination.waiting.filter((waiting) => {
    const { client, request, reads, fileId } = waiting;
    const file = master.machine.files.get(fileId);
    const chunk = file && chunkFor(master, file, waiting);
    if (file === undefined || chunk?.handle !== coordination.handle || (chunk.isShared && !reads)) {
      // The file is gone, or the client now needs a different chunk.
      master.host.send(client, { type: 'overloaded', request });
      return false;
    }
    const location = findLocation(master, file, waiting);
    if (location !== undefined) master.host.send(client, { type: 'chunk-found', request, following: [], ...location });
    return location === undefined;
  });
}

/** Starts raising the chunk's version for a new lease, once the old one has ended and enough holders have space. */
function requestLease(master: Master, coordination: ChunkCoordination, chunk: ChunkMetadata): void {
  const { rules, host } = master;
  const holders = roundCandidates(master, chunk);
  const servers = withSpace(master, holders);
  if (!rules.hasEnoughReplicas(servers.length, chunk, master.options.barkfs)) return;
  if (!rules.leaseIsOver(coordination.lease, servers, host.clock.monotonic())) return;
  if (servers.length < holders.length) host.probe.sometimes('barkfs/full-server-left-out');
  startRound(master, chunk, { purpose: 'lease', servers });
}

/**
 * Moves a chunk off full disks if too few of its holders have space, or fails its writers if that's impossible. A copy
 * is made where its source is stored, so it's the source that moves.
 */
function makeRoom(master: Master, coordination: ChunkCoordination, chunk: ChunkMetadata): void {
  const stored = master.machine.chunks.get(chunk.origin?.source ?? 0) ?? chunk;
  const holders = roundCandidates(master, stored);
  const servers = withSpace(master, holders);
  if (master.rules.hasEnoughReplicas(servers.length, chunk, master.options.barkfs)) return;
  const { round, clone, missing } = coordinationOf(master, stored.handle);
  const hasFullHolder = servers.length < holders.length;
  const awaitsClone = missing > 0 && !stored.isLeased;
  if (lacksSpace(master, chunk, servers) || (hasFullHolder && servers.length === 0 && !awaitsClone)) {
    refuseWaitingClients(coordination, 'ENOSPC', ({ reads }) => !reads, master.host);
  } else if (hasFullHolder && servers.length > 0 && round === null && clone === null) {
    // This fence leaves the chunk under-replicated, so it will be cloned to servers that have space.
    startRound(master, stored, { purpose: 'fence', servers });
  }
}

function withSpace({ leading }: MasterNode, servers: readonly NodeId[]): NodeId[] {
  return servers.filter((server) => !leading.servers.get(server)!.diskIsFull);
}

/** Whether the chunk cannot get enough replicas because disks are full. */
function lacksSpace(master: Master, chunk: ChunkMetadata, servers: readonly NodeId[]): boolean {
  const others = serverLoads(master).filter((load) => !servers.includes(load.server));
  const isAnyFull = Array.from(master.leading.servers.values()).some((server) => server.diskIsFull);
  return isAnyFull && !master.rules.hasEnoughReplicas(servers.length + others.length, chunk, master.options.barkfs);
}

export function onLeaseHeld(master: Master, server: NodeId, { handle, version }: ChunkVersion): void {
  const coordination = master.leading.coordination.get(handle);
  if (coordination?.lease?.primary !== server || coordination.lease.version !== version) return;
  coordination.lease.confirmed = true;
  replyToWaitingClients(master, coordination);
}

/**
 * Adds a new chunk to the Raft log before any chunk server is told about it. Otherwise, the master could mistake the
 * chunk's replicas for garbage and delete them.
 */
function addChunk({ leading, options, host }: Master, path: string, waiting: WaitingClient): void {
  const { fileId, index } = waiting;
  const pending = leading.additions.find((addition) => addition.fileId === fileId && addition.index === index);
  if (pending !== undefined) return enqueue(pending.waiting, waiting);
  const { replicationGoal } = policyOf(options.barkfs, path);
  if (host.propose({ kind: 'add-chunk', fileId, index, replicationGoal, wall: host.clock.wall() }))
    leading.additions.push({ fileId, index, waiting: [waiting] });
}

/** Requests a lease for the new chunk. If the file is gone, there is no reply, and the clients retry. */
export function onChunkAdded(
  master: Master,
  { fileId, index }: OperationOf<'add-chunk'>,
  result: OperationResult,
): void {
  const { leading, machine } = master;
  const addition = leading.additions.find((other) => other.fileId === fileId && other.index === index);
  leading.additions = leading.additions.filter((other) => other !== addition);
  if (result.kind !== 'chunk-added') return;
  const chunk = machine.chunks.get(result.handle)!;
  for (const waiting of addition?.waiting ?? []) addWaitingClient(master, chunk, waiting);
}
