/** Serves client reads. All data is verified before it is sent (GFS §5.2). */
import type { NodeId } from '@barksim/authoring';
import type { ReadRefusal } from '../messages.ts';
import type { ChunkHandle } from '../metadata/operations.ts';
import type { ChunkReadRequest, ChunkServerTimer, HeldLease, ReadReply, ServerContext } from './chunk-server-state.ts';
import { readIntactPart } from './replica-store.ts';

/** Prefetches the range that a client wants to read. `serveRead` runs once it is loaded. */
export function onRead({ state, host }: ServerContext, request: ChunkReadRequest, client: NodeId): void {
  const replica = state.replicas.get(request.handle);
  if (replica === undefined) {
    host.send(client, { type: 'read-refused', request: request.request, reason: 'missing' });
    return;
  }
  const loaded: ChunkServerTimer = { type: 'read-loaded', client, request };
  host.disk.file(replica.file).prefetch(request.offset, request.length, loaded);
}

export function serveRead(
  context: ServerContext,
  { request, handle, version, offset, length, isLeased }: ChunkReadRequest,
  client: NodeId,
): void {
  const { rules, state, host } = context;
  const refuse = (reason: ReadRefusal): void => host.send(client, { type: 'read-refused', request, reason });
  const replica = state.replicas.get(handle);
  if (replica === undefined) return refuse('missing');
  if (!rules.mayServe(replica, version, state.options)) {
    host.probe.sometimes('barkfs/stale-read-refused');
    return refuse('stale');
  }
  const data = readIntactPart(context, replica, offset, offset + length);
  const isPartial = offset + data.length < Math.min(offset + length, replica.length);
  // After a partial reply, the client reads the rest from another replica. That isn't safe for a strict read under a
  // lease, because a write could land between the two parts.
  if (isPartial && (data.length === 0 || isLeased)) return refuse('corrupt');
  const { version: served, length: chunkLength } = replica;
  const reply: ReadReply = { type: 'read-reply', request, handle, version: served, offset, chunkLength, data };
  if (!isLeased) return host.send(client, reply);
  // A primary that has restarted does not know which of its mutations were complete.
  if (replica.lease === null) return refuse('unsettled');
  replica.lease.reads.push({ client, serial: replica.serial, reply });
  releaseReads(context, handle, replica.lease);
}

/** Sends the held-back read replies whose data has reached all replicas (docs/internals/barkfs.md, Strict reads). */
export function releaseReads({ state, host }: ServerContext, handle: ChunkHandle, lease: HeldLease): void {
  const oldest = state.inFlight.find((other) => other.handle === handle && other.version === lease.version);
  while (lease.reads.length > 0 && (lease.hasFailed || lease.reads[0]!.serial < (oldest?.serial ?? Infinity))) {
    const { client, reply } = lease.reads.shift()!;
    host.probe.sometimes(lease.hasFailed ? 'barkfs/unsettled-read-refused' : 'barkfs/read-from-primary');
    host.send(
      client,
      lease.hasFailed ? { type: 'read-refused', request: reply.request, reason: 'unsettled' } : { ...reply },
    );
  }
}
