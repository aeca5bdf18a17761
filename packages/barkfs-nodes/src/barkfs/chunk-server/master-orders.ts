/** Registers with the master, sends it heartbeats, and carries out its commands. */
import type { Micros, NodeId } from '@barksim/authoring';
import { followOther } from '@barksim/authoring/protocols';
import { isCorrupt } from '../corrupt-blocks.ts';
import type {
  BarkfsMessage,
  ChunkVersion,
  HeldLeaseReport,
  OtherMaster,
  ReplicaReport,
  ServerOrder,
} from '../messages.ts';
import { NO_SESSION } from '../messages.ts';
import { rackOf } from '../options.ts';
import type { ChunkServerRules } from './chunk-server-rules.ts';
import type { ChunkServerHost, ChunkServerState } from './chunk-server-state.ts';
import { copyLocally, onCloneChunk } from './copies.ts';
import { confirmVersion, deleteReplica, installReplica, newFileName, raiseVersion, reportOf } from './replica-store.ts';

type OrderOf<Type extends ServerOrder['type']> = Extract<ServerOrder, { type: Type }>;

/** Reports all replicas to the master. */
export function register(state: ChunkServerState, host: ChunkServerHost): void {
  state.registrationsSent += 1;
  // The report must only contain durable versions.
  host.sendWhenDurable(state.master.node, {
    type: 'register',
    sentAt: host.clock.monotonic(),
    replicas: Array.from(state.replicas.values(), reportOf),
    leases: heldLeases(state, host),
    rack: rackOf(state.options, host.id),
    freeBytes: host.disk.freeBytes(),
  });
}

function heldLeases({ replicas }: ChunkServerState, host: ChunkServerHost): HeldLeaseReport[] {
  const now = host.clock.monotonic();
  const held: HeldLeaseReport[] = [];
  for (const { handle, lease } of replicas.values()) {
    if (lease === null || now >= lease.expiresAt) continue;
    held.push({ handle, version: lease.version, secondaries: lease.secondaries.slice() });
  }
  return held;
}

/** Switches to the next master if the current one has stopped replying. */
export function findOtherMaster(state: ChunkServerState, host: ChunkServerHost): void {
  if (host.clock.monotonic() - state.masterHeardAt > state.options.masterTimeoutMicros) followMaster(state, host);
}

/** Handles a redirect from a master that isn't the leader. */
export function onOtherMaster(
  rules: ChunkServerRules,
  state: ChunkServerState,
  { leader }: OtherMaster,
  host: ChunkServerHost,
): void {
  followMaster(state, host, leader);
  // If the redirect doesn't identify a leader, there may not be one, so wait until the next tick to register.
  if (state.master.isHint && rules.mustRegister(state)) register(state, host);
}

/** Switches to another master. `named` is the leader that the current master pointed to. */
function followMaster(state: ChunkServerState, host: ChunkServerHost, named?: NodeId): void {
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
    if (changedAt < sentAt) unreported.delete(handle);
  }
}

/** Registers again, because the master has just become leader or has removed this server. */
function onUnknownSession(rules: ChunkServerRules, state: ChunkServerState, host: ChunkServerHost): void {
  host.probe.sometimes('barkfs/registered-again');
  state.session = NO_SESSION;
  state.registrationsSent = 0;
  if (rules.mustRegister(state)) register(state, host);
}

/** Reports the replicas that have changed, and requests extensions for the leases in use. */
export function sendHeartbeat(rules: ChunkServerRules, state: ChunkServerState, host: ChunkServerHost): void {
  const changed: ReplicaReport[] = [];
  for (const handle of state.unreported.keys()) {
    const replica = state.replicas.get(handle)!;
    if (replica.versionIsDurable) changed.push(reportOf(replica));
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
    changed,
    extend,
    freeBytes,
    diskIsFull,
  });
}

/** Handles a command from the master. Ignores commands from earlier sessions and terms. */
export function onOrder(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: ServerOrder,
  host: ChunkServerHost,
): void {
  if (message.term < state.term) return;
  state.term = message.term;
  state.masterHeardAt = host.clock.monotonic();
  if (message.type === 'registered') return onRegistered(state, message);
  if (message.session !== state.session) return;
  switch (message.type) {
    case 'unknown-session':
      onUnknownSession(rules, state, host);
      break;
    case 'clone-chunk':
      onCloneChunk(state, message, host);
      break;
    case 'heartbeat-reply':
      onReported(state, message.sentAt);
      extendLeases(rules, state, message);
      break;
    case 'adopt-version':
      adoptVersion(rules, state, message, host);
      break;
    case 'grant-lease':
      acceptLease(rules, state, message, host);
      break;
    case 'delete-replica':
      onDeleteReplica(rules, state, message, host);
      break;
  }
}

/** Extends leases, counting from when the heartbeat was sent (docs/internals/barkfs.md, Clocks). */
function extendLeases(rules: ChunkServerRules, state: ChunkServerState, message: OrderOf<'heartbeat-reply'>): void {
  for (const { handle, version } of message.extended) {
    const replica = state.replicas.get(handle);
    const lease = replica === undefined ? null : replica.lease;
    if (lease !== null && lease.version === version) {
      lease.expiresAt = Math.max(lease.expiresAt, rules.leaseExpiry(message.sentAt, state.options));
      state.changeCount += 1;
    }
  }
}

/**
 * Persists the version and acknowledges it, even if the command is a duplicate. If the disk is full, no ack is sent,
 * and the next heartbeat reports the full disk.
 */
function adoptVersion(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: OrderOf<'adopt-version'>,
  host: ChunkServerHost,
): void {
  const { handle, version, create, origin } = message;
  const replica = state.replicas.get(handle);
  // If the chunk's creation was abandoned, the leftover replica was never written to, so it is safe to recreate.
  if (replica === undefined || (create && isCorrupt(replica) && replica.version < version)) {
    if (!create || !rules.mayCreate(state, handle)) return;
    if (origin !== undefined) return copyLocally(rules, state, message, host);
    const file = newFileName(handle, host);
    if (!installReplica(state, { handle, version, file, length: 0, checksums: [] }, host)) return;
  } else {
    if (!rules.mayAdopt(replica, version)) return;
    if (version !== replica.version && !raiseVersion(state, replica, version, host)) return;
  }
  confirmVersion(state, handle, host);
}

/**
 * Becomes primary. The lease is measured from when this server adopted the version, which is earlier than the grant
 * (docs/internals/barkfs.md, Clocks).
 */
function acceptLease(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: OrderOf<'grant-lease'>,
  host: ChunkServerHost,
): void {
  const replica = state.replicas.get(message.handle);
  const isUsable = replica !== undefined && !isCorrupt(replica) && replica.version === message.version;
  const expiresAt = replica === undefined ? 0 : rules.leaseExpiry(replica.adoptedAt, state.options);
  if (replica === undefined || !isUsable || expiresAt <= host.clock.monotonic()) return;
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
  const held: BarkfsMessage = {
    type: 'lease-held',
    session: state.session,
    handle: message.handle,
    version: message.version,
  };
  host.send(state.master.node, held);
}

/** Deletes a replica and sends a confirmation, even if the replica was already gone. */
function onDeleteReplica(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: OrderOf<'delete-replica'>,
  host: ChunkServerHost,
): void {
  const replica = state.replicas.get(message.handle);
  if (replica !== undefined) {
    if (!rules.mayDelete(replica, message.version, message.corruptAt)) return;
    deleteReplica(state, replica, host);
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
