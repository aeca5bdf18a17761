/** Registers with the master, sends it heartbeats, and carries out its commands. */
import type { Micros, NodeId } from '@barksim/authoring';
import { followOther } from '@barksim/authoring/protocols';
import { isCorrupt } from '../corrupt-blocks.ts';
import {
  NO_SESSION,
  type ChunkVersion,
  type HeldLeaseReport,
  type OtherMaster,
  type ReplicaReport,
  type ServerOrder,
} from '../messages.ts';
import { rackOf } from '../options.ts';
import type { ChunkServerState, ServerContext } from './chunk-server-state.ts';
import { copyLocally, onCloneChunk } from './copies.ts';
import { confirmVersion, deleteReplica, installReplica, newFileName, raiseVersion, reportOf } from './replica-store.ts';

type OrderOf<Type extends ServerOrder['type']> = Extract<ServerOrder, { type: Type }>;

/** Reports all replicas to the master. */
export function register(context: ServerContext): void {
  const { state, host } = context;
  state.registrationsSent += 1;
  // The report must only contain durable versions.
  host.sendWhenDurable(state.master.node, {
    type: 'register',
    sentAt: host.clock.monotonic(),
    replicas: Array.from(state.replicas.values(), reportOf),
    leases: heldLeases(context),
    rack: rackOf(state.options, host.id),
    freeBytes: host.disk.freeBytes(),
  });
}

function heldLeases({ state, host }: ServerContext): HeldLeaseReport[] {
  const { replicas } = state;
  const now = host.clock.monotonic();
  const held: HeldLeaseReport[] = [];
  for (const { handle, lease } of replicas.values()) {
    if (lease === null || now >= lease.expiresAt) continue;
    held.push({ handle, version: lease.version, secondaries: lease.secondaries.slice() });
  }
  return held;
}

/** Switches to the next master if the current one has stopped replying. */
export function findOtherMaster(context: ServerContext): void {
  const { state, host } = context;
  if (host.clock.monotonic() - state.masterHeardAt > state.options.masterTimeoutMicros) followMaster(context);
}

/** Handles a redirect from a master that isn't the leader. */
export function onOtherMaster(context: ServerContext, { leader }: OtherMaster): void {
  followMaster(context, leader);
  // If the redirect doesn't identify a leader, there may not be one, so wait until the next tick to register.
  if (context.state.master.isHint && context.rules.mustRegister(context.state)) register(context);
}

/** Switches to another master. `named` is the leader that the current master pointed to. */
function followMaster({ state, host }: ServerContext, named?: NodeId): void {
  state.masterHeardAt = host.clock.monotonic();
  const before = state.master.node;
  followOther(state.master, state.options.masters, named);
  if (state.master.node === before) return;
  host.probe.sometimes('barkfs/other-master-followed');
  state.session = NO_SESSION;
  state.registrationsSent = 0;
}

function onRegistered(state: ChunkServerState, message: OrderOf<'registered'>): void {
  // Ignore an outdated registration, because it is missing changes that no later heartbeat would report.
  if (message.session < state.reportedAt || message.session <= state.session) return;
  state.session = message.session;
  state.acceptedAt = message.acceptedAt;
  // Commands from the previous session are now ignored, so they can't recreate a deleted replica.
  state.dropped = new Set();
  state.registrationsSent = 0;
  onReported(state, message.session);
}

/** Records that the master knows about all changes made before `sentAt`. */
function onReported(state: ChunkServerState, sentAt: Micros): void {
  const { unreported } = state;
  state.reportedAt = Math.max(state.reportedAt, sentAt);
  for (const [handle, changedAt] of unreported) {
    if (changedAt < sentAt && state.replicas.get(handle)!.versionIsDurable) unreported.delete(handle);
  }
}

/** Registers again, because the master has just become leader or has removed this server. */
function onUnknownSession(context: ServerContext): void {
  const { rules, state, host } = context;
  host.probe.sometimes('barkfs/registered-again');
  state.session = NO_SESSION;
  state.registrationsSent = 0;
  if (rules.mustRegister(state)) register(context);
}

/** Reports the replicas that have changed, and requests extensions for the leases in use. */
export function sendHeartbeat({ rules, state, host }: ServerContext): void {
  const changed: ReplicaReport[] = [];
  const pending = state.clones.map(({ handle }) => handle);
  for (const handle of state.unreported.keys()) {
    const replica = state.replicas.get(handle)!;
    if (replica.versionIsDurable) changed.push(reportOf(replica));
    else pending.push(handle);
  }
  const extend: ChunkVersion[] = [];
  const now = host.clock.monotonic();
  for (const handle of state.inUse) {
    const lease = state.replicas.get(handle)?.lease ?? null;
    if (lease !== null && rules.wantsExtension(lease, now)) extend.push({ handle, version: lease.version });
  }
  state.inUse.clear();
  const freeBytes = host.disk.freeBytes();
  const diskIsFull = now < state.fullUntil || freeBytes <= state.freeBytesWhenFull;
  host.send(state.master.node, {
    type: 'heartbeat',
    session: state.session,
    acceptedAt: state.acceptedAt,
    sentAt: now,
    reportedAt: state.reportedAt,
    changed,
    pending,
    extend,
    freeBytes,
    diskIsFull,
  });
}

/** Handles a command from the master. Ignores commands from earlier sessions and terms. */
export function onOrder(context: ServerContext, message: ServerOrder): void {
  const { state, host } = context;
  if (message.term < state.term) return;
  state.term = message.term;
  state.masterHeardAt = host.clock.monotonic();
  if (message.type === 'registered') return onRegistered(state, message);
  if (message.session !== state.session) return;
  switch (message.type) {
    case 'unknown-session':
      onUnknownSession(context);
      break;
    case 'clone-chunk':
      onCloneChunk(context, message);
      break;
    case 'heartbeat-reply':
      onReported(state, message.sentAt);
      extendLeases(context, message);
      break;
    case 'adopt-version':
      adoptVersion(context, message);
      break;
    case 'grant-lease':
      acceptLease(context, message);
      break;
    case 'delete-replica':
      onDeleteReplica(context, message);
      break;
  }
}

/** Extends leases, counting from when the heartbeat was sent (docs/internals/barkfs.md, Clocks). */
function extendLeases({ rules, state }: ServerContext, message: OrderOf<'heartbeat-reply'>): void {
  for (const { handle, version } of message.extended) {
    const lease = state.replicas.get(handle)?.lease;
    if (lease?.version === version) {
      lease.expiresAt = Math.max(lease.expiresAt, rules.leaseExpiry(message.sentAt, state.options));
      state.changeCount += 1;
    }
  }
}

/**
 * Persists the version and acknowledges it, even if the command is a duplicate. If the disk is full, no ack is sent,
 * and the next heartbeat reports the full disk.
 */
function adoptVersion(context: ServerContext, message: OrderOf<'adopt-version'>): void {
  const { rules, state, host } = context;
  const { handle, version, create, origin } = message;
  const replica = state.replicas.get(handle);
  // If the chunk's creation was abandoned, the leftover replica was never written to, so it is safe to recreate.
  if (replica === undefined || (create && isCorrupt(replica) && replica.version < version)) {
    if (!create || !rules.mayCreate(state, handle)) return;
    if (origin !== undefined) return copyLocally(context, message);
    const file = newFileName(handle, host);
    if (!installReplica(context, { handle, version, file, length: 0, checksums: [] })) return;
  } else {
    if (!rules.mayAdopt(replica, version)) return;
    if (version !== replica.version && !raiseVersion(context, replica, version)) return;
  }
  confirmVersion(context, handle);
}

/**
 * Becomes primary. The lease is measured from when this server adopted the version, which is earlier than the grant
 * (docs/internals/barkfs.md, Clocks).
 */
function acceptLease({ rules, state, host }: ServerContext, message: OrderOf<'grant-lease'>): void {
  const replica = state.replicas.get(message.handle);
  if (replica === undefined || isCorrupt(replica) || replica.version !== message.version) return;
  const expiresAt = rules.leaseExpiry(replica.adoptedAt, state.options);
  if (expiresAt <= host.clock.monotonic()) return;
  if (replica.lease === null) {
    replica.lease = {
      version: message.version,
      secondaries: message.secondaries.slice(),
      expiresAt,
      requests: new Map(),
      // After a restart, the server does not know the outcome of its earlier mutations.
      hasFailed: replica.serial > 0,
      reads: [],
    };
    state.changeCount += 1;
  }
  const { handle, version } = message;
  host.send(state.master.node, { type: 'lease-held', session: state.session, handle, version });
}

/** Deletes a replica and sends a confirmation, even if the replica was already gone. */
function onDeleteReplica(context: ServerContext, message: OrderOf<'delete-replica'>): void {
  const { rules, state, host } = context;
  const replica = state.replicas.get(message.handle);
  if (replica !== undefined) {
    if (!rules.mayDelete(replica, message.version, message.corruptAt)) return;
    deleteReplica(context, replica);
    // The disk is full. The master will retry.
    if (state.replicas.has(message.handle)) return;
  }
  host.send(state.master.node, {
    type: 'replica-deleted',
    session: state.session,
    sentAt: host.clock.monotonic(),
    handle: message.handle,
  });
}
