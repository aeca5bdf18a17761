/**
 * Checks that data is durable and that replicas match. When a byte is acknowledged, it must be on all current replicas.
 * After that, it must stay on `minReplicas` usable replicas, minus one for each disk damaged by a fault. Even if that
 * brings the required number to zero, the byte may only be lost if the damaged disks were the ones that held it. Having
 * too few copies violates `REDUNDANCY`, and losing the last one violates `DURABILITY`.
 *
 * The checks run again whenever data could be lost: when a version becomes current, when a replica changes or
 * disappears, when a server boots, and at the end of the run.
 */
import type { ChunkHandle, ChunkMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { DURABILITY, REDUNDANCY, REPLICAS_EQUAL } from './property-names.ts';
import type { ChunkLedger, LedgerMutation } from './models/chunk-ledger.ts';
import { evidenceOf, findLostMutation, findMissingByte, mayShow } from './models/chunk-ledger.ts';
import { promisedCopies, requiredCopies } from './models/excuses.ts';
import { hasAllBlocks } from './models/lost-blocks.ts';
import type { ObserverContext } from './observer-context.ts';
import { chunkOf, serverStateOf } from './observer-context.ts';
import {
  findDurableReplica,
  intactBytes,
  isIntact,
  readDurableReplica,
  readReplica,
  type ReplicaWithData,
} from './models/replica-view.ts';

/**
 * Checks that all current replicas have the mutation when it is acknowledged. Corrupt replicas are ignored, because the
 * disk is to blame for those.
 */
export function checkAcknowledgedMutation(
  context: ObserverContext,
  ledger: ChunkLedger,
  mutation: LedgerMutation,
): void {
  const chunk = chunkOf(context, ledger.handle);
  if (chunk === undefined) return;
  let copies = 0;
  for (const server of context.options.chunkServers) {
    const stored = readDurableReplica(context.view, server, ledger.handle);
    if (stored === undefined || stored.version < chunk.version) continue;
    const missing = findMissingByte(ledger, stored.data, mutation.offset, mutation.data.length);
    if (missing < 0) copies += 1;
    if (missing < 0 || !isIntact(stored, context.options)) continue;
    const { view, report } = context;
    const end = mutation.offset + mutation.data.length;
    report.violation(
      REDUNDANCY,
      `acknowledged bytes ${mutation.offset} to ${end} of chunk ${ledger.handle} are durable ` +
        `on all replicas at version ${chunk.version}`,
      `${view.nameOf(server)}'s replica has ${stored.data.length} bytes and first differs at byte ${missing}`,
      [server],
      { evidence: mutation.appliedIn },
    );
    return;
  }
  if (copies < promisedCopies(context.options, chunk)) checkDurability(context, ledger.handle);
}

/**
 * Raising a chunk's version on `servers` makes all its other replicas stale. Checks that this still leaves as many
 * replicas as a write requires.
 */
export function checkFenceKeepsReplicas(
  context: ObserverContext,
  chunk: ChunkMetadata,
  servers: readonly NodeId[],
): void {
  const { view, options, report } = context;
  const least = promisedCopies(options, chunk);
  if (chunk.isLeased || chunk.settledVersion < chunk.version || servers.length >= least) return;
  // If faults hit every guaranteed replica and destroyed a block, the master has no good replica to keep. It may not
  // know yet that a restart has repaired the block.
  const mayLookLost =
    context.state.ledgers.get(chunk.handle)!.hasReplayedCorrupt || !hasAllBlocks(view, options, chunk);
  if (requiredCopies(view, options, chunk) <= 0 && mayLookLost) return;
  const names = servers.map((server) => view.nameOf(server)).join(', ');
  report.violation(
    REDUNDANCY,
    `a version change leaves chunk ${chunk.handle} on at least ${least} disks`,
    `version ${chunk.version} invalidates every replica except those on ${names}`,
    servers,
  );
}

/** Checks that every acknowledged byte is on enough replicas that the master can still use. */
export function checkDurability(context: ObserverContext, handle: ChunkHandle): void {
  const ledger = context.state.ledgers.get(handle);
  const chunk = chunkOf(context, handle);
  if (ledger === undefined || chunk === undefined || ledger.acknowledgedData === '') return;
  if (ledger.hasOverwrittenRecord) checkLastCopy(context, ledger, chunk);
  const required = requiredCopies(context.view, context.options, chunk);
  const current: ReplicaWithData[] = [];
  let copies = 0;
  for (const server of context.options.chunkServers) {
    const stored = readDurableReplica(context.view, server, handle);
    if (stored === undefined || stored.version < chunk.settledVersion) continue;
    if (isIntact(stored, context.options)) {
      if (findMissingByte(ledger, stored.data) < 0) copies += 1;
      if (copies >= Math.max(1, required)) return;
      current.push(stored);
    }
  }
  const lost = findUnusableByte(ledger, current);
  if (lost < 0 && copies < required) {
    const expected = `given the faults so far, chunk ${handle}'s acknowledged data is on ${required} usable replicas`;
    context.report.violation(REDUNDANCY, expected, `it is on only ${copies}`, ledger.members.slice());
  }
  if (lost < 0 || isLostToFaults(context, ledger, chunk)) return;
  checkLastCopy(context, ledger, chunk);
  context.report.violation(
    REDUNDANCY,
    `acknowledged byte ${lost} of chunk ${handle} is on a replica at version ${chunk.settledVersion} or later`,
    current.length === 0
      ? 'no intact replica has that version'
      : `it is missing from all ${current.length} intact replicas at that version`,
    ledger.members.slice(),
    evidenceOf(ledger, lost),
  );
}

/** Checks that every acknowledged byte still exists somewhere, even on a stale, partly corrupt or unsynced replica. */
function checkLastCopy(context: ObserverContext, ledger: ChunkLedger, chunk: ChunkMetadata): void {
  const { view, options, report, state } = context;
  if (!state.knowsMetadata) return;
  const { handle, members } = ledger;
  const copies = options.chunkServers
    .flatMap((server) => [readDurableReplica(view, server, handle), readReplica(view, server, handle)])
    .filter((stored) => stored !== undefined)
    .map((stored) => intactBytes(stored, options));
  const lost = findLostMutation(ledger, copies);
  if (lost === undefined || isLostToFaults(context, ledger, chunk)) return;
  const { mutation, position } = lost;
  report.violation(
    DURABILITY,
    `the acknowledged ${mutation.kind} at offset ${mutation.offset} of chunk ${handle} is not lost`,
    `no chunk server has an intact copy of byte ${position}`,
    members.slice(),
    { evidence: mutation.appliedIn },
  );
}

/**
 * Checks that current replicas agree on every acknowledged byte. Failed mutations may leave differences in other bytes
 * (GFS §2.7.1).
 */
export function checkReplicasAgree(context: ObserverContext, handle: ChunkHandle): void {
  const ledger = context.state.ledgers.get(handle);
  const chunk = chunkOf(context, handle);
  if (ledger === undefined || chunk === undefined) return;
  for (const server of context.options.chunkServers) {
    const stored = readDurableReplica(context.view, server, handle);
    if (stored?.version !== chunk.version) continue;
    const different = findMissingByte(ledger, stored.data);
    if (different < 0 || !isIntact(stored, context.options)) continue;
    const byte = stored.data[different];
    const expectedByte = JSON.stringify(ledger.acknowledgedData[different]);
    context.report.violation(
      REPLICAS_EQUAL,
      `every replica of chunk ${handle} at version ${chunk.version} has ${expectedByte} at byte ${different}`,
      `${context.view.nameOf(server)} has ${byte === undefined ? 'a shorter replica' : JSON.stringify(byte)}`,
      [server],
      evidenceOf(ledger, different),
    );
    return;
  }
}

/** Checks that the replicas are identical once enough of them have adopted a version. Strict reads rely on this. */
export function checkIdenticalReplicas(
  { view, report }: ObserverContext,
  { handle, members }: ChunkLedger,
  version: number,
): void {
  const replicas = members
    .map((server) => findDurableReplica(view, server, handle))
    .filter((stored) => stored?.version === version);
  if (new Set(replicas.map((stored) => stored!.checksums.join())).size <= 1) return;
  const expected = `in strict mode, version ${version} of chunk ${handle} starts with identical replicas`;
  report.violation(REPLICAS_EQUAL, expected, 'their checksums differ', members.slice());
}

function findUnusableByte(ledger: ChunkLedger, current: readonly ReplicaWithData[]): number {
  for (let position = 0; position < ledger.acknowledgedData.length; position += 1) {
    const isAcknowledged = !mayShow(ledger, position, undefined);
    if (isAcknowledged && !current.some((stored) => mayShow(ledger, position, stored.data[position]))) return position;
  }
  return -1;
}

/**
 * Whether disk faults destroyed every replica, which replication can't protect against.
 *
 * If fewer than `minReplicas` servers have adopted the current version, damage to `minReplicas` replicas is enough. The
 * other, older replicas may have been legitimately deleted after they were cloned.
 */
function isLostToFaults(context: ObserverContext, { members, damaged }: ChunkLedger, chunk: ChunkMetadata): boolean {
  if (requiredCopies(context.view, context.options, chunk) > 0) return false;
  const lost = members.filter((server) => damaged.includes(server) || isDamagedNow(context, server, chunk.handle));
  if (lost.length === members.length) return true;
  return chunk.settledVersion < chunk.version && lost.length >= promisedCopies(context.options, chunk);
}

function isDamagedNow(context: ObserverContext, server: NodeId, handle: ChunkHandle): boolean {
  const stored = readDurableReplica(context.view, server, handle);
  if (stored === undefined) {
    // If the server had deleted the replica itself, it would not be in the state.
    return serverStateOf(context, server).replicas.has(handle);
  }
  return !isIntact(stored, context.options);
}

/** Records that a server lost its replica to a disk fault. */
export function recordDamage(context: ObserverContext, server: NodeId, handle: ChunkHandle): void {
  const ledger = context.state.ledgers.get(handle);
  if (ledger !== undefined && ledger.members.includes(server) && !ledger.damaged.includes(server)) {
    ledger.damaged.push(server);
  }
}

/**
 * Records any disk damage that a replica suffered after its server acknowledged a new chunk version, but before the
 * master made that version the current one.
 */
export function recordDamageSinceAdoption(context: ObserverContext, server: NodeId, handle: ChunkHandle): void {
  const isReplacedDisk = context.view.bootCountOf(server) > 1 && serverStateOf(context, server).diskWasEmpty;
  if (isReplacedDisk && readDurableReplica(context.view, server, handle) === undefined) {
    recordDamage(context, server, handle);
  } else {
    recordCorruption(context, server, handle);
  }
}

export function recordCorruption(context: ObserverContext, server: NodeId, handle: ChunkHandle): void {
  const stored = readReplica(context.view, server, handle);
  if (stored !== undefined && !isIntact(stored, context.options)) recordDamage(context, server, handle);
}

/** Records that a server now holds an undamaged copy of the chunk's current version. */
export function recordClone(context: ObserverContext, server: NodeId, handle: ChunkHandle, version: number): void {
  const ledger = context.state.ledgers.get(handle);
  if (ledger === undefined || version !== chunkOf(context, handle)?.version) return;
  if (!ledger.members.includes(server)) ledger.members.push(server);
  ledger.damaged = ledger.damaged.filter((other) => other !== server);
}
