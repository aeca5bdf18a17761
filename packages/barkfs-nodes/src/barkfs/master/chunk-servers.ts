/** Registration, heartbeats and removal of chunk servers (docs/internals/barkfs.md, Sessions, Garbage collection). */
import type { Micros, NodeId } from '@barksim/authoring';
import { corruptOnAll, isCorrupt } from '../corrupt-blocks.ts';
import type { ReplicaReport, ServerReport } from '../messages.ts';
import { recordReplica, removeReplica, removeServer } from './chunk-directory.ts';
import { acceptHeldLease, extendLeases } from './leases.ts';
import { abandonClone, findReplica, sendOrder } from './master-context.ts';
import type { Master } from './master-state.ts';

type ReportOf<Type extends ServerReport['type']> = Extract<ServerReport, { type: Type }>;

/** Accepts a chunk server's registration, which replaces what the master knew about that server's replicas. */
export function onRegister(master: Master, message: ReportOf<'register'>, server: NodeId): void {
  const known = master.leading.servers.get(server);
  if (known !== undefined && message.sentAt < known.newestSentAt) return;
  if (known === undefined || known.session !== message.sentAt) {
    removeServer(master, server);
    master.leading.absentReplicas.delete(server);
    master.leading.fullyReported.delete(server);
    const now = master.host.clock.monotonic();
    master.leading.servers.set(server, {
      rack: message.rack,
      recentCreations: 0,
      session: message.sentAt,
      acceptedAt: now,
      heardAt: now,
      newestSentAt: message.sentAt,
      freeBytes: message.freeBytes,
      diskIsFull: false,
      chunks: new Set(),
    });
  }
  for (const report of message.replicas) applyReport(master, server, message.sentAt, report);
  for (const held of message.leases) acceptHeldLease(master, server, held);
  const { acceptedAt } = master.leading.servers.get(server)!;
  sendOrder(master, server, { type: 'registered', acceptedAt });
}

export function onHeartbeat(master: Master, message: ReportOf<'heartbeat'>, server: NodeId): void {
  const live = master.leading.servers.get(server);
  const { session, acceptedAt } = message;
  if (live === undefined || live.session !== session || live.acceptedAt !== acceptedAt) {
    master.host.send(server, { type: 'unknown-session', session, acceptedAt, term: master.currentTerm });
    return;
  }
  if (message.sentAt <= live.newestSentAt) return;
  master.leading.fullyReported.add(server);
  recordPending(master, server, message);
  live.newestSentAt = message.sentAt;
  live.heardAt = master.host.clock.monotonic();
  live.freeBytes = message.freeBytes;
  live.diskIsFull = message.diskIsFull;
  live.recentCreations = 0;
  for (const report of message.changed) applyReport(master, server, message.sentAt, report);
  // If the server's disk is full, let its leases expire so that another server can become the primary.
  const extended = live.diskIsFull ? [] : extendLeases(master, message.extend, server);
  sendOrder(master, server, { type: 'heartbeat-reply', sentAt: message.sentAt, extended });
}

/** Replaces the server's pending replicas, or only adds to them if the heartbeat may predate an abandoned clone. */
function recordPending({ leading }: Master, server: NodeId, { pending, reportedAt }: ReportOf<'heartbeat'>): void {
  const { handles = [], staleUntil = 0 } = leading.pendingReplicas.get(server) ?? {};
  const kept = reportedAt > staleUntil ? [] : handles;
  leading.pendingReplicas.set(server, { handles: [...new Set([...kept, ...pending])], staleUntil });
}

function applyReport(master: Master, server: NodeId, sentAt: Micros, report: ReplicaReport): void {
  const { handle } = report;
  const coordination = master.leading.coordination.get(handle);
  const known = coordination === undefined ? undefined : findReplica(coordination, server);
  // Ignore this report if a newer ack arrived before it.
  if (known !== undefined && sentAt <= known.knownAt) return;
  const wasCorrupt = known !== undefined && isCorrupt(known);
  recordReplica(master, server, report, sentAt);
  if (!isCorrupt(report) || coordination === undefined) return;
  const sources = coordination.replicas.filter((replica) => coordination.clone?.sources.includes(replica.server));
  // The sources can no longer supply every block, so cancel the clone and choose again.
  if (corruptOnAll(sources).length > 0) abandonClone(master, coordination);
  if (!wasCorrupt) master.host.probe.sometimes('barkfs/corrupt-replica-reported');
}

/**
 * Tells servers to delete the replicas of removed chunks, as well as the stale and corrupt replicas of chunks that have
 * enough good ones. The commands are resent until the servers confirm them.
 */
export function deleteBadReplicas(master: Master): void {
  const { coordination, surplus } = master.leading;
  for (const handle of surplus) {
    const chunk = master.machine.chunks.get(handle);
    if (chunk === undefined && master.machine.keepsOrphans) continue;
    for (const replica of coordination.get(handle)!.replicas) {
      if (chunk !== undefined && master.rules.replicaIsCurrent(replica, chunk)) continue;
      const { server, version, knownAt } = replica;
      const condition = isCorrupt(replica) && { corruptAt: knownAt };
      sendOrder(master, server, { type: 'delete-replica', handle, version, ...condition });
    }
  }
}

export function onReplicaDeleted(
  master: Master,
  server: NodeId,
  { handle, sentAt }: ReportOf<'replica-deleted'>,
): void {
  const { host } = master;
  const deleted = removeReplica(master, server, handle, sentAt);
  if (deleted === undefined) return;
  if (!master.machine.chunks.has(handle)) host.probe.sometimes('barkfs/orphan-dropped');
  else host.probe.sometimes(isCorrupt(deleted) ? 'barkfs/corrupt-replica-dropped' : 'barkfs/stale-replica-dropped');
}

/** Removes chunk servers that have stopped sending heartbeats, along with their replicas. */
export function removeDeadServers(master: Master): void {
  const now = master.host.clock.monotonic();
  const { servers, coordination, absentReplicas } = master.leading;
  for (const [server, live] of servers) {
    if (!master.rules.serverIsSilent(live, now, master.options.barkfs)) continue;
    const handles = Array.from(live.chunks);
    absentReplicas.set(
      server,
      new Map(handles.map((handle) => [handle, findReplica(coordination.get(handle)!, server)!])),
    );
    removeServer(master, server);
    master.host.probe.sometimes('barkfs/server-declared-dead');
  }
}
