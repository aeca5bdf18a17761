/** Handles client sessions, namespace changes and queries. Chunk lookups are in `chunk-requests.ts`. */
import type { NodeId } from '@barksim/authoring';
import type { RequestOf } from '../messages.ts';
import { queryNamespace } from '../metadata/namespace.ts';
import type { ChunkHandle, MasterOperation, OperationOf, OperationResult } from '../metadata/operations.ts';
import { policyOf } from '../options.ts';
import { coordinationOf, currentServers } from './master-context.ts';
import type { Master, MasterHost } from './master-state.ts';
import { countReplicasLeft } from './moves.ts';
import { startFence } from './version-rounds.ts';

export function onOpenSession(master: Master, { request }: RequestOf<'open-session'>, client: NodeId): void {
  const { maxSessions } = master.options.barkfs;
  propose({ kind: 'open-session', client, request, maxSessions }, client, request, master.host);
}

/** Proposes a namespace change. It isn't validated or applied until it is committed. */
export function onChangeNamespace(
  master: Master,
  { session, request, firstOpen, change }: RequestOf<'change-namespace'>,
  client: NodeId,
): void {
  const wall = master.host.clock.wall();
  const { barkfs } = master.options;
  // A rename deletes any file at the destination, so use the destination's policy.
  const { replicationGoal, deletedFileRetentionMicros } = policyOf(barkfs, 'to' in change ? change.to : change.path);
  const terms = { keepUntilWall: wall + deletedFileRetentionMicros, chunkBytes: barkfs.chunkBytes, replicationGoal };
  const once = { session, request, firstOpen };
  propose({ kind: 'namespace', client, once, change, wall, terms }, client, request, master.host);
}

/** Proposes an operation for a client. If too many are still uncommitted, tells the client to retry later. */
function propose(operation: MasterOperation, client: NodeId, request: number, host: MasterHost): void {
  if (host.propose(operation)) return;
  host.probe.sometimes('barkfs/request-postponed');
  host.send(client, { type: 'overloaded', request });
}

export function onQueryNamespace(master: Master, message: RequestOf<'query-namespace'>, client: NodeId): void {
  const result = queryNamespace(master.machine, message.query, message.path);
  master.host.send(client, { type: 'namespace-result', request: message.request, result });
}

export function onDrain({ host }: Master, message: RequestOf<'drain'>, client: NodeId): void {
  const { session, request, firstOpen, server, isDraining } = message;
  propose({ kind: 'drain', client, once: { session, request, firstOpen }, server, isDraining }, client, request, host);
}

export function onPurgeOrphans({ host }: Master, message: RequestOf<'purge-orphans'>, client: NodeId): void {
  const { session, request, firstOpen } = message;
  propose({ kind: 'purge-orphans', client, once: { session, request, firstOpen } }, client, request, host);
}

/** Replies to a client after its change has been applied. */
export function onChangeApplied(
  master: Master,
  operation: OperationOf<'namespace' | 'drain' | 'purge-orphans'>,
  result: OperationResult,
): void {
  const { host } = master;
  const { client } = operation;
  const { request, session } = operation.once;
  if (result.kind === 'session-closed') {
    host.probe.sometimes('barkfs/session-closed');
    host.send(client, { type: 'session-closed', request, session });
  } else if (operation.kind === 'purge-orphans') {
    host.send(client, { type: 'operator-result', request, isRefused: false });
  } else if (operation.kind === 'drain' && result.kind === 'refused') {
    host.send(client, { type: 'operator-result', request, isRefused: true });
  } else if (operation.kind === 'drain') {
    host.send(client, {
      type: 'drain-result',
      request,
      replicasLeft: countReplicasLeft(master, operation.server),
    });
  } else if (result.kind === 'leases-held') {
    revokeLeases(master, operation.change.path, result.leased);
    host.send(client, { type: 'overloaded', request });
  } else if (result.kind === 'namespace') {
    master.leading.revoking.delete(operation.change.path);
    host.send(client, { type: 'namespace-result', request, result: result.result });
  }
}

/**
 * Revokes the leases that block a snapshot or truncate. New leases under `path` are withheld for up to one request
 * timeout, so that the client's retry can succeed.
 */
function revokeLeases(master: Master, path: string, handles: readonly ChunkHandle[]): void {
  const { rules, host } = master;
  const chunks = handles.map((handle) => master.machine.chunks.get(handle)!);
  const damaged = chunks.filter(
    (chunk) => currentServers(rules, coordinationOf(master, chunk.handle), chunk).length === 0,
  );
  // A chunk without a good replica can only be fenced once a block is lost. That may never happen, so don't block the
  // writers of other chunks for it.
  for (const chunk of damaged.length > 0 ? damaged : chunks) startFence(master, chunk, 'clients');
  if (damaged.length > 0) return;
  host.probe.sometimes('barkfs/leases-revoked');
  master.leading.revoking.set(path, host.clock.monotonic() + master.options.barkfs.requestTimeoutMicros);
}
