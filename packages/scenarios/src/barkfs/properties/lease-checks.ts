/** Checks that extensions for active leases are requested, granted and applied (GFS §3.1). */
import { clockMarginMicros, type ChunkHandle, type ChunkVersion, type MasterState } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { chunkOf, serverStateOf, watchedServer, type MessageOf, type ObserverContext } from './observer-context.ts';
import { LEASES_EXTENDED } from './property-names.ts';

/** Records a lease when the leader first grants it. */
export function recordGrant(
  { state, view, options }: ObserverContext,
  master: NodeId,
  primary: NodeId,
  { handle, version, term }: MessageOf<'grant-lease'>,
): void {
  if (state.leases.get(handle)?.version === version) return;
  // Use the leader's grant time, because the first message may not have been sent if the server wasn't registered.
  const { lease } = (view.stateOf(master) as MasterState).leading?.coordination.get(handle) ?? {};
  state.leases.set(handle, { term, primary, version, expiresAt: (lease?.grantedAt ?? 0) + options.leaseMicros });
}

export function checkExtensionsRequested(
  context: ObserverContext,
  server: NodeId,
  heartbeat: MessageOf<'heartbeat'>,
): void {
  const { written } = watchedServer(context, server);
  for (const [handle, version] of written) {
    const lease = serverStateOf(context, server).replicas.get(handle)?.lease;
    if (lease?.version === version && heartbeat.sentAt < lease.expiresAt && !includes(heartbeat.extend, handle))
      reportUnextended(context, server, handle, 'did not request an extension');
  }
  written.clear();
  context.state.lastHeartbeats.set(server, heartbeat);
}

/**
 * Checks that the master extends a lease on request, unless it is raising the chunk version or the lease holder has a
 * full disk.
 */
export function checkExtensionsGranted(
  context: ObserverContext,
  master: NodeId,
  server: NodeId,
  { sentAt, extended, term }: MessageOf<'heartbeat-reply'>,
): void {
  const { state, view, options } = context;
  const heartbeat = state.lastHeartbeats.get(server);
  const { leading }: MasterState = view.stateOf(master);
  if (heartbeat?.sentAt !== sentAt || heartbeat.diskIsFull) return;
  for (const { handle, version } of heartbeat.extend) {
    const lease = state.leases.get(handle);
    if (lease?.term !== term || lease.primary !== server || lease.version !== version) continue;
    const now = view.monotonicClockOf(master);
    const isReplaced =
      chunkOf(context, handle)?.proposedVersion !== version || leading?.coordination.get(handle)?.round !== null;
    if (includes(extended, handle)) lease.expiresAt = now + options.leaseMicros;
    else if (now < lease.expiresAt && !isReplaced) reportUnextended(context, master, handle, 'refused the extension');
  }
}

export function checkExtensionsUsed(
  context: ObserverContext,
  server: NodeId,
  { sentAt, extended }: MessageOf<'heartbeat-reply'>,
): void {
  const least = sentAt + context.options.leaseMicros - clockMarginMicros(context.options);
  for (const { handle, version } of extended) {
    const lease = serverStateOf(context, server).replicas.get(handle)?.lease;
    if (lease?.version === version && lease.expiresAt < least)
      reportUnextended(context, server, handle, 'ignored the extension');
  }
}

function includes(leases: readonly ChunkVersion[], handle: ChunkHandle): boolean {
  return leases.some((lease) => lease.handle === handle);
}

function reportUnextended({ view, report }: ObserverContext, node: NodeId, handle: ChunkHandle, seen: string): void {
  const expected = `the lease on chunk ${handle} is extended, because it is valid and in use`;
  report.violation(LEASES_EXTENDED, expected, `${view.nameOf(node)} ${seen}`, [node]);
}
