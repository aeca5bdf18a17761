/** Checks chunk servers for duplicate primaries, out-of-order mutations, decreasing versions and wrong deletions. */
import { isCorrupt, type AppliedMutation, type ChunkHandle, type ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import {
  LIVE_CHUNKS_KEPT,
  REDUNDANCY,
  REPLICA_ORDER,
  REPLICAS_STAY_INTACT,
  SIZE_LIMITS,
  SNAPSHOT_ISOLATION,
  UNIQUE_PRIMARY,
  VERSION_MONOTONIC,
} from './property-names.ts';
import type { ChunkLedger } from './models/chunk-ledger.ts';
import { addMutation, findMutation, mutationOrder } from './models/chunk-ledger.ts';
import { checkDurability, recordCorruption, recordDamage } from './durability-checks.ts';
import { checkNotFailed } from './error-checks.ts';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import type { ObserverContext, WatchedServer } from './observer-context.ts';
import { chunkOf, ledgerOf, serverStateOf, watchedServer } from './observer-context.ts';
import { lastLoggedData, readReplica } from './models/replica-view.ts';
import { watchSession } from './server-conduct-checks.ts';

export function checkServer(context: ObserverContext, server: NodeId): void {
  const state = serverStateOf(context, server);
  const watched = watchedServer(context, server);
  if (state.mutationCount !== watched.mutationCount) {
    watched.mutationCount = state.mutationCount;
    if (state.lastMutation !== null) recordMutation(context, server, watched, state.lastMutation);
    checkLoad(context, server, state);
  }
  if (state.changeCount !== watched.changeCount) {
    watched.changeCount = state.changeCount;
    context.state.workedAtMicros = context.view.nowMicros;
    if (context.hasBoundedDrift) checkLeases(context, server, state);
    checkReplicas(context, server, watched, state);
  }
}

/**
 * Records the last mutation made by a handler that a fault interrupted. It may have reached the disk or other nodes.
 */
export function onServerAbort(context: ObserverContext, server: NodeId): void {
  const { mutationCount, lastMutation } = serverStateOf(context, server);
  const watched = watchedServer(context, server);
  if (mutationCount === watched.mutationCount || lastMutation === null) return;
  watched.mutationCount = mutationCount;
  const stored = readReplica(context.view, server, lastMutation.handle);
  // The fault may have prevented the write itself.
  if (stored?.version !== lastMutation.version || stored.serial !== lastMutation.serial) return;
  recordMutation(context, server, watched, lastMutation);
}

/** Resets the observer's view of a restarted server to what it recovered from disk. */
export function onServerBoot(context: ObserverContext, server: NodeId): void {
  const state = serverStateOf(context, server);
  const watched = watchedServer(context, server);
  const before = watched.versions;
  watched.changeCount = state.changeCount;
  watched.mutationCount = state.mutationCount;
  watched.versions = new Map();
  watched.orders = new Map();
  watched.written = new Map();
  watched.owedAcks = new Set();
  watchSession(watched, state);
  for (const handle of watched.corrupt) ledgerOf(context, handle).hasReplayedCorrupt = true;
  for (const replica of state.replicas.values()) {
    watched.versions.set(replica.handle, replica.version);
    watched.orders.set(replica.handle, mutationOrder(replica.version, replica.serial));
  }
  for (const handle of before.keys()) {
    if (state.diskWasEmpty) recordDamage(context, server, handle);
    checkDurability(context, handle);
  }
}

/** Records a primary's mutation, or checks that a secondary's mutation matches the primary's. */
function recordMutation(
  context: ObserverContext,
  server: NodeId,
  watched: WatchedServer,
  applied: AppliedMutation,
): void {
  const ledger = ledgerOf(context, applied.handle);
  const order = mutationOrder(applied.version, applied.serial);
  const data = lastLoggedData(context.view, server);
  checkNotShared(context, server, applied);
  const known = findMutation(ledger, order);
  const name = context.view.nameOf(server);
  const what = `mutation ${applied.serial} of chunk ${applied.handle} at version ${applied.version}`;
  const last = watched.orders.get(applied.handle) ?? 0;
  watched.orders.set(applied.handle, Math.max(last, order));
  if (order <= last) {
    context.report.violation(
      REPLICA_ORDER,
      `every replica applies the mutations of chunk ${applied.handle} in order`,
      `${name} applied ${what} after a later one`,
      [server],
    );
  }
  if (applied.asPrimary) {
    if (known !== undefined) {
      const seen = `${name} reused the serial number as primary`;
      context.report.violation(REPLICA_ORDER, `there is only one ${what}`, seen, [server]);
    }
    checkSizeLimits(context, server, applied);
    checkNothingOverwritten(context, server, ledger, applied);
    addMutation(ledger, applied, data, context.view.eventCount);
    if (applied.kind !== 'pad') checkNotFailed(context, data);
    watched.written.set(applied.handle, applied.version);
  } else if (known === undefined) {
    context.report.violation(
      REPLICA_ORDER,
      'secondaries only apply mutations that come from a primary',
      `${name} applied ${what}, which no primary has applied`,
      [server],
    );
  } else if (known.offset !== applied.offset || known.kind !== applied.kind || known.data !== data) {
    context.report.violation(
      REPLICA_ORDER,
      `${what} is the same on all replicas: ${known.kind} of ${known.data.length} bytes at offset ${known.offset}`,
      `${name} applied it as ${applied.kind} of ${applied.length} bytes at offset ${applied.offset}`,
      [server],
      { evidence: known.appliedIn },
    );
  }
}

/**
 * Checks that a chunk is never written while several files share it. Writes at an old version are allowed, because a
 * former primary may still write to a stale replica.
 */
function checkNotShared(context: ObserverContext, server: NodeId, { handle, version }: AppliedMutation): void {
  const chunk = chunkOf(context, handle);
  if (chunk === undefined || version < chunk.version || ledgerOf(context, handle).files.size <= 1) return;
  const seen = `${context.view.nameOf(server)} wrote to it at the current version, ${version}`;
  context.report.violation(SNAPSHOT_ISOLATION, `chunk ${handle} never changes once files share it`, seen, [server]);
}

function checkSizeLimits(
  { options, report, view }: ObserverContext,
  server: NodeId,
  { handle, kind, offset, length }: AppliedMutation,
): void {
  const { chunkBytes, appendMaxBytes } = options;
  const fits = kind === 'pad' ? offset + length === chunkBytes : offset + length <= chunkBytes;
  if (fits && (kind === 'write' || length <= appendMaxBytes)) return;
  report.violation(
    SIZE_LIMITS,
    `a chunk holds at most ${chunkBytes} bytes, each record append or padding adds at most ${appendMaxBytes} bytes, ` +
      'and padding reaches the end of the chunk',
    `${view.nameOf(server)} applied a mutation (${kind}) to bytes ${offset} to ${offset + length} of chunk ${handle}`,
    [server],
  );
}

function checkLoad({ options, report, view }: ObserverContext, server: NodeId, { inFlight }: ChunkServerState): void {
  if (inFlight.length <= options.maxMutationsInProgress) return;
  const expected = `a chunk server has at most ${options.maxMutationsInProgress} mutations in progress`;
  report.violation(SIZE_LIMITS, expected, `${view.nameOf(server)} has ${inFlight.length}`, [server]);
}

/** Checks that the primary does not append over an acknowledged record. */
function checkNothingOverwritten(
  context: ObserverContext,
  server: NodeId,
  ledger: ChunkLedger,
  applied: AppliedMutation,
): void {
  if (applied.kind === 'write' || applied.length === 0) return;
  const end = applied.offset + applied.length;
  const hit = ledger.mutations.find(
    (other) =>
      other.acknowledged &&
      other.kind === 'append' &&
      other.offset < end &&
      other.offset + other.data.length > applied.offset,
  );
  if (hit !== undefined) {
    ledger.hasOverwrittenRecord = true;
    const range = `bytes ${hit.offset} to ${hit.offset + hit.data.length}`;
    const written = applied.kind === 'pad' ? 'padding' : 'another record';
    context.report.violation(
      REDUNDANCY,
      `the acknowledged record at ${range} of chunk ${ledger.handle} is not overwritten`,
      `${context.view.nameOf(server)}, as primary, wrote ${written} at bytes ${applied.offset} to ${end}`,
      [server],
      { evidence: hit.appliedIn },
    );
  }
}

/**
 * Checks that leases don't overlap. An overlap can only begin when a lease is granted or extended, so this doesn't need
 * to run after every event.
 */
function checkLeases(context: ObserverContext, server: NodeId, state: ChunkServerState): void {
  const { view, report } = context;
  for (const { handle, lease } of state.replicas.values()) {
    if (lease === null || view.monotonicClockOf(server) >= lease.expiresAt) continue;
    checkLeaseMargin(context, server, handle, lease.expiresAt);
    for (const other of context.options.chunkServers) {
      if (other === server || !view.isUp(other)) continue;
      const rival = serverStateOf(context, other).replicas.get(handle)?.lease;
      if (rival === null || rival === undefined || view.monotonicClockOf(other) >= rival.expiresAt) continue;
      report.violation(
        UNIQUE_PRIMARY,
        `at most one chunk server holds the lease on chunk ${handle}`,
        `according to their own clocks, ${view.nameOf(server)} holds it at version ${lease.version} ` +
          `and ${view.nameOf(other)} at version ${rival.version}`,
        [server, other],
      );
    }
  }
}

/** Checks that a lease expires on the primary no later than on the master, even with the worst allowed clock drift. */
function checkLeaseMargin(
  { view, options, report }: ObserverContext,
  server: NodeId,
  handle: ChunkHandle,
  expiresAt: Micros,
): void {
  const leftMicros = expiresAt - view.monotonicClockOf(server);
  const mostMicros = Math.ceil(options.leaseMicros * (1 - (2 * options.maxDriftPpm) / 1_000_000));
  if (leftMicros <= mostMicros) return;
  const expected = `a primary holds a lease for at most ${formatMicros(mostMicros)}, to allow for clock drift`;
  const seen = `${view.nameOf(server)} holds the lease on chunk ${handle} for ${formatMicros(leftMicros)}`;
  report.violation(UNIQUE_PRIMARY, expected, seen, [server]);
}

/** Checks that replica versions never decrease, and rechecks durability when a replica changes or disappears. */
function checkReplicas(
  context: ObserverContext,
  server: NodeId,
  watched: WatchedServer,
  state: ChunkServerState,
): void {
  for (const replica of state.replicas.values()) {
    const before = watched.versions.get(replica.handle);
    if (isCorrupt(replica)) {
      if (!watched.corrupt.has(replica.handle)) checkCorruption(context, server, replica.handle);
      watched.corrupt.add(replica.handle);
      recordCorruption(context, server, replica.handle);
    } else {
      watched.corrupt.delete(replica.handle);
    }
    if (before === replica.version) continue;
    watched.versions.set(replica.handle, replica.version);
    if (before !== undefined && replica.version < before) {
      context.report.violation(
        VERSION_MONOTONIC,
        'the version of a replica never decreases',
        `${context.view.nameOf(server)} changed chunk ${replica.handle} from version ${before} to ${replica.version}`,
        [server],
      );
    }
    checkDurability(context, replica.handle);
  }
  if (watched.versions.size !== state.replicas.size) {
    const gone = Array.from(watched.versions.keys()).filter((handle) => !state.replicas.has(handle));
    for (const handle of gone) {
      checkDeletion(context, server, watched, handle);
      watched.versions.delete(handle);
      watched.orders.delete(handle);
      watched.corrupt.delete(handle);
      checkDurability(context, handle);
    }
  }
}

/** Checks that a replica only becomes corrupt through a disk fault. */
function checkCorruption(context: ObserverContext, server: NodeId, handle: ChunkHandle): void {
  if (mayHaveCorruptReplicas(context.view, server)) return;
  const name = context.view.nameOf(server);
  context.report.violation(
    REPLICAS_STAY_INTACT,
    `replicas stay intact on ${name}, because its disk has no faults`,
    `${name} found its replica of chunk ${handle} corrupt`,
    [server],
  );
}

/** Checks that a deleted replica was stale, corrupt, or part of a removed chunk. */
function checkDeletion(context: ObserverContext, server: NodeId, watched: WatchedServer, handle: ChunkHandle): void {
  const chunk = chunkOf(context, handle);
  const version = watched.versions.get(handle)!;
  if (chunk !== undefined && version >= chunk.version && !watched.corrupt.has(handle)) {
    context.report.violation(
      LIVE_CHUNKS_KEPT,
      `good replicas of chunk ${handle} (version ${chunk.version}) are kept as long as its file exists`,
      `${context.view.nameOf(server)} deleted a replica at version ${version}`,
      [server],
    );
  }
}
