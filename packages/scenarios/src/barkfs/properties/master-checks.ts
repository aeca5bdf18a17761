/**
 * Follows the masters' log and checks the operations they apply. The observer keeps its own copy of the metadata,
 * because any master may lag behind or restart.
 */
import type { NodeId } from '@barksim/authoring';
import { digest, type OnceHeader } from '@barksim/authoring/protocols';
import {
  applyMasterOperation,
  takeCheckpoint,
  type MasterMetadata,
  type MasterOperation,
  type MasterState,
  type ChunkMetadata,
  type FileId,
  type OperationOf,
  type OperationResult,
} from '@barksim/barkfs-nodes/barkfs';
import { SERVICE, type LogEntry } from '@barksim/barkfs-nodes/raft';
import { copyLedger } from './models/chunk-ledger.ts';
import {
  checkChangedFiles,
  checkExpiry,
  checkNothingToRestore,
  checkReferences,
  recordChunksOf,
} from './file-checks.ts';
import { parentOf } from './models/namespace-model.ts';
import { checkRoundServers } from './placement-checks.ts';
import { DRAINED, MASTERS_AGREE, METADATA_FOLLOWS_LOG, VERSION_MONOTONIC } from './property-names.ts';
import {
  checkDurability,
  checkFenceKeepsReplicas,
  checkIdenticalReplicas,
  checkReplicasAgree,
  recordDamageSinceAdoption,
} from './durability-checks.ts';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import { updateFileNames } from './models/file-names.ts';
import type { ObserverContext } from './observer-context.ts';
import { chunkOf, ledgerOf } from './observer-context.ts';

export function checkMaster(context: ObserverContext, node: NodeId): void {
  const { state, view } = context;
  const { lastApplied, baseIndex, log }: MasterState = view.stateOf(node);
  const before = state.appliedBy.get(node) ?? 0;
  if (lastApplied === before) return;
  state.appliedBy.set(node, lastApplied);
  // After a restart or a snapshot, some entries may already have been compacted.
  for (let index = Math.max(before, baseIndex) + 1; index <= lastApplied; index += 1)
    checkApplied(context, node, index, log[index - baseIndex - 1]!);
  if (lastApplied === state.terms.length - 1) checkSameMetadata(context, node);
  if (!state.knowsMetadata) checkMastersAgree(context, node);
}

/** Checks each up-to-date master's full metadata against the log. This is slow, so it only runs at the end. */
export function checkFinalMetadata(context: ObserverContext): void {
  const { state, view, options, report } = context;
  for (const node of options.masters) {
    const { lastApplied, machine }: MasterState = view.stateOf(node);
    if (!view.isUp(node) || lastApplied !== state.terms.length - 1) continue;
    checkReferences(context, node, machine);
    if (digest(takeCheckpoint(machine)) === digest(takeCheckpoint(state.metadata))) continue;
    const expected = `after entry ${lastApplied}, every master's metadata matches the log`;
    checkMastersAgree(context, node);
    report.violation(METADATA_FOLLOWS_LOG, expected, `${view.nameOf(node)} has different metadata`, [node]);
  }
}

/** Cheaply checks a master's metadata against the log by comparing only sizes and counters. */
function checkSameMetadata({ state, view, report }: ObserverContext, node: NodeId): void {
  const { machine }: MasterState = view.stateOf(node);
  if (hasSameSizes(machine, state.metadata)) return;
  const condition = `after entry ${state.terms.length - 1}, every master has ${describeSizes(state.metadata)}`;
  state.knowsMetadata = false;
  report.violation(METADATA_FOLLOWS_LOG, condition, `${view.nameOf(node)} has ${describeSizes(machine)}`, [node]);
}

/** Compares a master's metadata with its peers'. This doesn't catch a mistake that they all make. */
function checkMastersAgree({ view, options, report }: ObserverContext, node: NodeId): void {
  const { lastApplied, machine }: MasterState = view.stateOf(node);
  for (const other of options.masters) {
    const peer: MasterState = view.stateOf(other);
    if (other === node || !view.isUp(other) || peer.lastApplied !== lastApplied) continue;
    if (digest(takeCheckpoint(peer.machine)) === digest(takeCheckpoint(machine))) continue;
    const expected = `after entry ${lastApplied}, all masters have the same metadata`;
    report.violation(MASTERS_AGREE, expected, `${view.nameOf(node)} differs from ${view.nameOf(other)}`, [node, other]);
  }
}

function hasSameSizes(left: MasterMetadata, right: MasterMetadata): boolean {
  return (
    left.namespace.size === right.namespace.size &&
    left.files.size === right.files.size &&
    left.nextFileId === right.nextFileId &&
    left.chunks.size === right.chunks.size &&
    left.nextHandle === right.nextHandle &&
    left.replies.sessions.size === right.replies.sessions.size
  );
}

function describeSizes({ namespace, files, chunks, replies, nextFileId, nextHandle }: MasterMetadata): string {
  return (
    `${namespace.size} paths, ${files.size} of ${nextFileId - 1} files, ${chunks.size} of ${nextHandle - 1} chunks, ` +
    `and ${replies.sessions.size} client sessions`
  );
}

/** Checks that all masters apply the same entries. Entries with the same index and term are the same (Raft, §5.3). */
function checkApplied(context: ObserverContext, node: NodeId, index: number, entry: LogEntry): void {
  const { terms } = context.state;
  const known = terms[index];
  if (known === undefined) {
    terms[index] = entry.term;
    context.state.workedAtMicros = context.view.nowMicros;
    const { role, currentTerm }: MasterState = context.view.stateOf(node);
    const proposer = role === 'leader' && currentTerm === entry.term ? node : undefined;
    if (entry.client === SERVICE) onAppliedOperation(context, entry.command as MasterOperation, proposer);
  } else if (known !== entry.term) {
    context.report.violation(
      MASTERS_AGREE,
      `every master applies the same entry at index ${index}, from term ${known}`,
      `${context.view.nameOf(node)} applied an entry from term ${entry.term}`,
      [node],
    );
  }
}

/** Applies a log entry to the expected metadata. `proposer` is undefined if a later leader committed the entry. */
function onAppliedOperation(context: ObserverContext, operation: MasterOperation, proposer: NodeId | undefined): void {
  const { state } = context;
  if ('wall' in operation) state.logTimeWall = Math.max(state.logTimeWall, operation.wall);
  if (operation.kind === 'open-session') state.openedSessions += 1;
  if (operation.kind === 'namespace') return onNamespaceChange(context, operation);
  if (operation.kind === 'versions') return onVersions(context, operation);
  if (operation.kind === 'drain') return onDrain(context, operation);
  const result = apply(context, operation);
  if (operation.kind === 'expire' && result.kind === 'expired' && proposer !== undefined && state.knowsMetadata)
    checkExpiry(context, proposer, operation.fileId);
  if (operation.kind === 'add-chunk' && result.kind === 'chunk-added') recordChange(context, operation.fileId);
}

/** Records that a file was created or gained a chunk. */
function recordChange(context: ObserverContext, fileId: FileId): void {
  const { changeTimes, logTimeWall } = context.state;
  changeTimes.set(fileId, [...(changeTimes.get(fileId) ?? []), logTimeWall]);
  recordChunksOf(context, fileId);
}

function onDrain(context: ObserverContext, operation: OperationOf<'drain'>): void {
  const { state, view, report } = context;
  const { once, server, isDraining } = operation;
  const mustDrain = isNewRequest(state.metadata, once) ? isDraining : state.metadata.draining.has(server);
  apply(context, operation);
  state.drainedAtMicros = view.nowMicros;
  if (state.metadata.draining.has(server) === mustDrain) return;
  report.violation(
    DRAINED,
    'the latest request determines whether a server is draining',
    `${view.nameOf(server)} ${mustDrain ? 'is not' : 'is'} draining`,
    [server],
  );
}

function isNewRequest({ replies }: MasterMetadata, { session, request }: OnceHeader): boolean {
  const known = replies.sessions.get(session);
  return known !== undefined && request >= known.firstOpen && !known.replies.has(request);
}

function apply({ state, view }: ObserverContext, operation: MasterOperation): OperationResult {
  const result = applyMasterOperation(state.metadata, operation);
  for (const handle of 'removedChunks' in result ? result.removedChunks : [])
    state.removedChunks.set(handle, view.nowMicros);
  return result;
}

function onNamespaceChange(context: ObserverContext, operation: OperationOf<'namespace'>): void {
  const { metadata, fileNames } = context.state;
  const { once, change } = operation;
  const isNew = isNewRequest(metadata, once);
  const firstNewFile = metadata.nextFileId;
  const applied = apply(context, operation);
  if (!isNew || applied.kind !== 'namespace') return;
  if ('errno' in applied.result) {
    const foundNothing = change.f === 'undelete' && applied.result.errno === 'ENOENT';
    if (foundNothing && metadata.namespace.has(parentOf(change.path))) checkNothingToRestore(context, change.path);
    return;
  }
  const named = fileNames.filter(({ untilMicros }) => untilMicros === null);
  checkChangedFiles(context, operation, new Map(named.map(({ path, fileId }) => [path, fileId])));
  for (let fileId = firstNewFile; fileId < metadata.nextFileId; fileId += 1) recordChange(context, fileId);
  updateFileNames(fileNames, metadata, context.view.nowMicros);
}

function onVersions(context: ObserverContext, operation: OperationOf<'versions'>): void {
  const { proposals } = context.state;
  const chunksBefore = operation.granted
    .flatMap(({ handle }) => chunkOf(context, handle) ?? [])
    .map(({ handle, fileId, origin, version }) => ({ handle, fileId, origin, version }));
  apply(context, operation);
  for (const proposed of operation.granting) {
    const { handle, version, servers } = proposed;
    checkRoundServers(context, proposed);
    if (version > (proposals.get(handle)?.version ?? 0)) proposals.set(handle, { version, servers: servers.slice() });
  }
  for (const before of chunksBefore) onVersionGranted(context, before);
}

/** Records which servers hold a new chunk version. If there are too few, keeps tracking the old holders too. */
function onVersionGranted(
  context: ObserverContext,
  before: Pick<ChunkMetadata, 'handle' | 'fileId' | 'origin' | 'version'>,
): void {
  const { state, view, options, report } = context;
  const { handle, fileId, origin } = before;
  const version = chunkOf(context, handle)?.version ?? before.version;
  if (version < before.version) {
    const seen = `it went from ${before.version} to ${version}`;
    report.violation(VERSION_MONOTONIC, `the version of chunk ${handle} never decreases`, seen, options.masters);
  }
  if (version <= before.version) return;
  if (origin !== null) {
    const source = ledgerOf(context, origin.source);
    if (source.files.has(fileId)) source.files.set(fileId, view.nowMicros);
    state.ledgers.set(handle, copyLedger(handle, source, origin));
    recordChunksOf(context, fileId);
  }
  const ledger = ledgerOf(context, handle);
  ledger.grantedAtMicros = view.nowMicros;
  const servers = state.proposals.get(handle)?.servers ?? [];
  const chunk = chunkOf(context, handle)!;
  const earlier = chunk.settledVersion === version ? [] : ledger.members.filter((server) => !servers.includes(server));
  ledger.members = [...servers, ...earlier];
  ledger.damaged = ledger.damaged.filter((server) => earlier.includes(server));
  for (const server of servers) {
    if (mayHaveCorruptReplicas(context.view, server)) recordDamageSinceAdoption(context, server, handle);
  }
  checkFenceKeepsReplicas(context, chunk, servers);
  checkDurability(context, handle);
  checkReplicasAgree(context, handle);
  if (options.consistency === 'strict' && chunk.settledVersion === version)
    checkIdenticalReplicas(context, ledger, version);
}
