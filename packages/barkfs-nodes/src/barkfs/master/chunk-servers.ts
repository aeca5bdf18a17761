/** Registration, heartbeats and removal of chunk servers (docs/internals/barkfs.md, Sessions, Garbage collection). */
import type { Micros, NodeId } from '@barksim/authoring';
import { corruptOnAll, isCorrupt } from '../corrupt-blocks.ts';
import type { ReplicaReport, ServerReport } from '../messages.ts';
import { recordReplica, removeReplica, removeServer } from './chunk-directory.ts';
import { acceptHeldLease, extendLeases } from './leases.ts';
import { findReplica, sendOrder } from './master-context.ts';
import type { MasterRules } from './master-rules.ts';
import type { MasterHost, MasterNode } from './master-state.ts';

type ReportOf<Type extends ServerReport['type']> = Extract<ServerReport, { type: Type }>;

/** Accepts a chunk server's registration, which replaces what the master knew about that server's replicas. */
export function onRegister(
  rules: MasterRules,
  master: MasterNode,
  message: ReportOf<'register'>,
  server: NodeId,
  host: MasterHost,
): void {
  const known = master.leading.servers.get(server);
  if (known !== undefined && message.sentAt < known.newestSentAt) return;
  if (known === undefined || known.session !== message.sentAt) {
    removeServer(rules, master, server);
    master.leading.absentReplicas.delete(server);
    master.leading.fullyReported.delete(server);
    const now = host.clock.monotonic();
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
  for (const report of message.replicas) applyReport(rules, master, server, message.sentAt, report, host);
  for (const held of message.leases) acceptHeldLease(master, server, held, host);
  const { acceptedAt } = master.leading.servers.get(server)!;
  sendOrder(master, server, { type: 'registered', acceptedAt }, host);
}

export function onHeartbeat(
  rules: MasterRules,
  master: MasterNode,
  message: ReportOf<'heartbeat'>,
  server: NodeId,
  host: MasterHost,
): void {
  const live = master.leading.servers.get(server);
  const { session, acceptedAt } = message;
  if (live === undefined || live.session !== session || live.acceptedAt !== acceptedAt) {
    host.send(server, { type: 'unknown-session', session, acceptedAt, term: master.currentTerm });
    return;
  }
  if (message.sentAt <= live.newestSentAt) return;
  master.leading.fullyReported.add(server);
  live.newestSentAt = message.sentAt;
  live.heardAt = host.clock.monotonic();
  live.freeBytes = message.freeBytes;
  live.diskIsFull = message.diskIsFull;
  live.recentCreations = 0;
  for (const report of message.changed) applyReport(rules, master, server, message.sentAt, report, host);
  // If the server's disk is full, let its leases expire so that another server can become the primary.
  const extended = live.diskIsFull ? [] : extendLeases(rules, master, message.extend, server, host);
  sendOrder(master, server, { type: 'heartbeat-reply', sentAt: message.sentAt, extended }, host);
}

function applyReport(
  rules: MasterRules,
  master: MasterNode,
  server: NodeId,
  sentAt: Micros,
  report: ReplicaReport,
  host: MasterHost,
): void {
  const { handle } = report;
  const coordination = master.leading.coordination.get(handle);
  const known = coordination === undefined ? undefined : findReplica(coordination, server);
  // Ignore this report if a newer ack arrived before it.
  if (known !== undefined && sentAt <= known.knownAt) return;
  const wasCorrupt = known !== undefined && isCorrupt(known);
  recordReplica(rules, master, server, report, sentAt);
  if (!isCorrupt(report) || coordination === undefined) return;
  const sources = coordination.replicas.filter((replica) => coordination.clone?.sources.includes(replica.server));
  // The sources can no longer supply every block, so cancel the clone and choose again.
  if (corruptOnAll(sources).length > 0) coordination.clone = null;
  if (!wasCorrupt) host.probe.sometimes('barkfs/corrupt-replica-reported');
}

/**
 * Tells servers to delete the replicas of removed chunks, as well as the stale and corrupt replicas of chunks that have
 * enough good ones. The commands are resent until the servers confirm them.
 */
export function deleteBadReplicas(rules: MasterRules, master: MasterNode, host: MasterHost): void {
  const { coordination, surplus } = master.leading;
  for (const handle of surplus) {
    const chunk = master.machine.chunks.get(handle);
    if (chunk === undefined && master.machine.keepsOrphans) continue;
    for (const replica of coordination.get(handle)!.replicas) {
      if (chunk !== undefined && rules.replicaIsCurrent(replica, chunk)) continue;
      const { server, version, knownAt } = replica;
      const condition = isCorrupt(replica) && { corruptAt: knownAt };
      sendOrder(master, server, { type: 'delete-replica', handle, version, ...condition }, host);
    }
  }
}

export function onReplicaDeleted(
  rules: MasterRules,
  master: MasterNode,
  server: NodeId,
  { handle, sentAt }: ReportOf<'replica-deleted'>,
  host: MasterHost,
): void {
  const deleted = removeReplica(rules, master, server, handle, sentAt);
  if (deleted === undefined) return;
  if (!master.machine.chunks.has(handle)) host.probe.sometimes('barkfs/orphan-dropped');
  else host.probe.sometimes(isCorrupt(deleted) ? 'barkfs/corrupt-replica-dropped' : 'barkfs/stale-replica-dropped');
}

/** Removes chunk servers that have stopped sending heartbeats, along with their replicas. */
export function removeDeadServers(rules: MasterRules, master: MasterNode, host: MasterHost): void {
  const now = host.clock.monotonic();
  const dead: NodeId[] = [];
  for (const [server, live] of master.leading.servers) {
    if (rules.serverIsSilent(live, now, master.options.barkfs)) dead.push(server);
  }
  for (const server of dead) {
    const { servers, coordination, absentReplicas } = master.leading;
    const handles = Array.from(servers.get(server)!.chunks);
    absentReplicas.set(
      server,
      new Map(handles.map((handle) => [handle, findReplica(coordination.get(handle)!, server)!])),
    );
    removeServer(rules, master, server);
    host.probe.sometimes('barkfs/server-declared-dead');
  }
}
