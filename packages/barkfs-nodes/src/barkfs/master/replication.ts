/** Clones chunks that are missing a replica or need one moved (docs/internals/barkfs.md, Re-replication). */
import type { NodeId } from '@barksim/authoring';
import type { ServerReport } from '../messages.ts';
import { recordReplica } from './chunk-directory.ts';
import { serveWaitingClients } from './chunk-requests.ts';
import { assemblySources } from './damaged-chunks.ts';
import { abandonClone, currentServers, endChecksIfIdle, sendOrder } from './master-context.ts';
import type { ServerLoad } from './master-rules.ts';
import type { ChunkCoordination, Master, MasterNode } from './master-state.ts';
import { moveTargets } from './moves.ts';
import { emptiestServer, loadOf, serverLoads } from './placement.ts';
import { startFence } from './version-rounds.ts';

/**
 * When a clone finishes, the master looks for the next chunk to clone. To avoid a full scan each time, it gives up
 * after skipping this many chunks that aren't ready. Its periodic scan has no such limit.
 */
const MAX_SKIPPED_CHUNKS = 200;

/** Clones under-replicated chunks, up to `maxClones` at a time, and starts removing excess replicas. */
export function replicateChunks(master: Master, maxSkipped = MAX_SKIPPED_CHUNKS): void {
  const { leading, options, host } = master;
  if (host.clock.monotonic() < leading.settledAt) return;
  fenceExcessReplicas(master);
  let freeSlots = options.barkfs.maxClones - countRepairs(master);
  let saturated: Set<NodeId> | undefined;
  let skipped = 0;
  for (const coordination of chunksByUrgency(master)) {
    if (freeSlots <= 0 || skipped > maxSkipped) return;
    saturated ??= saturatedServers(master);
    if (replicateChunk(master, coordination, saturated)) {
      freeSlots -= 1;
      saturated = undefined;
    } else {
      skipped += 1;
    }
  }
}

/**
 * Yields chunks in priority order (GFS §4.3): those that clients are waiting for, those missing the most replicas,
 * those that belong to deleted files, and finally those to be moved.
 */
function* chunksByUrgency({ leading, machine }: MasterNode): Generator<ChunkCoordination> {
  for (const handle of Array.from(leading.busy)) {
    const coordination = leading.coordination.get(handle);
    if (coordination !== undefined && coordination.missing > 0 && coordination.waiting.length > 0) yield coordination;
  }
  const ofDeletedFiles: ChunkCoordination[] = [];
  for (let missing = leading.underReplicated.length - 1; missing > 0; missing -= 1) {
    for (const handle of leading.underReplicated[missing]!) {
      const { isShared, fileId } = machine.chunks.get(handle)!;
      const coordination = leading.coordination.get(handle)!;
      if (!isShared && machine.deletedFiles.has(fileId)) ofDeletedFiles.push(coordination);
      else yield coordination;
    }
  }
  yield* ofDeletedFiles;
  for (const handle of leading.moves) yield leading.coordination.get(handle)!;
}

/** Counts the chunks that are being cloned, or whose writes are being blocked in preparation for a clone. */
function countRepairs({ leading }: MasterNode): number {
  let repairs = 0;
  for (const handle of leading.busy) {
    const coordination = leading.coordination.get(handle);
    if (coordination === undefined) continue;
    const needsClone = coordination.missing > 0 || leading.moves.has(handle);
    if (coordination.clone !== null || (needsClone && coordination.round?.purpose === 'fence')) repairs += 1;
  }
  return repairs;
}

/** Returns the servers that have reached `maxClonesPerServer`. */
function saturatedServers({ leading, options }: MasterNode): Set<NodeId> {
  const counts = new Map<NodeId, number>();
  const saturated = new Set<NodeId>();
  for (const handle of leading.busy) {
    const clone = leading.coordination.get(handle)?.clone ?? null;
    for (const server of clone === null ? [] : new Set([...clone.sources, clone.target])) {
      const count = (counts.get(server) ?? 0) + 1;
      counts.set(server, count);
      if (count >= options.barkfs.maxClonesPerServer) saturated.add(server);
    }
  }
  return saturated;
}

/**
 * Raises the version on only the replicas to keep, so the excess ones go stale and get deleted. Deleting one directly
 * would be unsafe, because it could be the last good replica by the time the command arrives.
 */
function fenceExcessReplicas(master: Master): void {
  for (const handle of master.leading.surplus) {
    const chunk = master.machine.chunks.get(handle);
    const coordination = master.leading.coordination.get(handle)!;
    if (chunk === undefined || coordination.round !== null || coordination.clone !== null) continue;
    if (currentServers(master.rules, coordination, chunk).length <= chunk.replicationGoal) continue;
    master.host.probe.sometimes('barkfs/excess-replica');
    startFence(master, chunk, 'replication');
  }
}

/** Starts cloning a chunk, or first blocks writes to it if necessary. Returns false if the chunk has to wait. */
function replicateChunk(master: Master, coordination: ChunkCoordination, saturated: ReadonlySet<NodeId>): boolean {
  const { leading, machine, rules, host } = master;
  const { handle } = coordination;
  const now = host.clock.monotonic();
  if (coordination.round !== null || coordination.clone !== null || now < coordination.nextCloneAt) return false;
  const chunk = machine.chunks.get(handle)!;
  const current = currentServers(rules, coordination, chunk);
  const parts = current.length === 0 ? assemblySources(coordination, chunk) : [];
  if (current.length + parts.length === 0 && coordination.missing > 0) {
    // The fence makes the reserve replicas current.
    startFence(master, chunk, 'replication');
    return true;
  }
  const idle = current.filter((server) => !saturated.has(server));
  if (parts.length > 0 ? parts.some((server) => saturated.has(server)) : idle.length === 0) return false;
  const wanted = cloneTargets(master, coordination, current);
  if (wanted.length === 0) leading.moves.delete(handle);
  const targets = wanted.filter(({ server }) => !saturated.has(server));
  if (targets.length === 0) return false;
  if (rules.mustFenceBeforeClone(chunk)) {
    startFence(master, chunk, 'replication');
    return true;
  }
  const target = emptiestServer(targets, host.random).server;
  const sources = parts.length > 0 ? parts : [host.random.pick(idle)];
  coordination.clone = { version: chunk.version, sources, target, startedAt: now };
  leading.busy.add(handle);
  leading.moves.delete(handle);
  sendOrder(master, target, { type: 'clone-chunk', handle, version: chunk.version, sources: sources.slice() });
  if (coordination.missing === 0) host.probe.sometimes('barkfs/replica-moved');
  return true;
}

/** Returns the servers that could receive a clone, including those with a stale or corrupt replica to replace. */
function cloneTargets(
  master: Master,
  { handle, missing }: ChunkCoordination,
  current: readonly NodeId[],
): readonly ServerLoad[] {
  const candidates = serverLoads(master).filter(({ server }) => !current.includes(server));
  if (missing === 0) return moveTargets(master, handle, candidates);
  return master.rules.suitableServers(
    candidates,
    current.map((server) => loadOf(master, server)),
  );
}

/** Records the new replica and serves the clients that were waiting for the clone. */
export function onChunkCloned(
  master: Master,
  server: NodeId,
  message: Extract<ServerReport, { type: 'chunk-cloned' }>,
): void {
  const { handle, version, sentAt } = message;
  const coordination = master.leading.coordination.get(handle);
  const clone = coordination === undefined ? null : coordination.clone;
  if (coordination === undefined || clone === null || clone.target !== server || clone.version !== version) return;
  coordination.clone = null;
  recordReplica(master, server, message, sentAt);
  master.host.probe.sometimes('barkfs/re-replicated');
  if (clone.sources.length > 1) master.host.probe.sometimes('barkfs/replica-assembled');
  serveWaitingClients(master, coordination);
  endChecksIfIdle(master, coordination);
  replicateChunks(master);
}

/** Abandons a clone after a timeout. Clients can then write to the chunk before the next attempt. */
export function checkClone(master: Master, coordination: ChunkCoordination): void {
  const clone = coordination.clone;
  const now = master.host.clock.monotonic();
  if (clone !== null && master.rules.cloneIsLost(clone, now, master.options.barkfs)) {
    abandonClone(master, coordination);
    coordination.nextCloneAt = now + master.options.barkfs.roundTimeoutMicros;
    master.host.probe.sometimes('barkfs/clone-given-up');
  }
}
