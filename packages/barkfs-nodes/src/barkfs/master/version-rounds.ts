/**
 * Raises the version of a chunk (docs/reference/barkfs.md, Versions). The first round of a chunk creates its replicas.
 *
 * Invariant: a replica at the current version was part of the round that made the version current, or was cloned while
 * nobody could write at that version.
 */
import type { NodeId } from '@barksim/authoring';
import type { ServerReport } from '../messages.ts';
import { NO_SERVER, type OrderBody } from '../messages.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle, OperationOf } from '../metadata/operations.ts';
import { recordReplica, updateNeed } from './chunk-directory.ts';
import { grantLease } from './leases.ts';
import { coordinationOf, currentServers, findReplica, reserveServers, sendOrder } from './master-context.ts';
import type { MasterRules } from './master-rules.ts';
import type { ChunkCoordination, MasterHost, MasterNode, VersionRound } from './master-state.ts';
import { chooseServers, loadOf, serverLoads } from './placement.ts';

/**
 * Returns the current replicas, or else the reserve, up to the replication goal. For a chunk without replicas, chooses
 * servers.
 */
export function roundCandidates(
  rules: MasterRules,
  master: MasterNode,
  chunk: ChunkMetadata,
  host: MasterHost,
): NodeId[] {
  // Servers copy their own replica of a shared chunk (GFS §3.4).
  const model = master.machine.chunks.get(chunk.origin?.source ?? 0) ?? chunk;
  if (model.version === 0) return chooseServers(rules, serverLoads(master), chunk.replicationGoal, host.random);
  const coordination = coordinationOf(master, model.handle);
  let usable = currentServers(rules, coordination, model);
  if (model !== chunk) usable = usable.filter((server) => !master.leading.servers.get(server)!.diskIsFull);
  else if (usable.length === 0) usable = reserveServers(coordination, chunk);
  if (usable.some((server) => findReplica(coordination, server)!.version < model.version))
    host.probe.sometimes('barkfs/reserve-used');
  if (usable.length <= chunk.replicationGoal) return usable;
  const holders = usable.map((server) => loadOf(master, server));
  return chooseServers(rules, holders, chunk.replicationGoal, host.random);
}

/**
 * Raises the version without granting a lease, so that nobody can write to the chunk. This needs no reply of the primary:
 * each write needs all secondaries. Does nothing if the chunk is busy, or has no replica. A fence for `clients` also needs
 * enough replicas to settle. They wait for re-replication otherwise.
 */
export function startFence(
  rules: MasterRules,
  master: MasterNode,
  chunk: ChunkMetadata,
  reason: 'clients' | 'replication',
  host: MasterHost,
): void {
  const { round, clone } = coordinationOf(master, chunk.handle);
  if (round !== null || clone !== null) return;
  const servers = roundCandidates(rules, master, chunk, host);
  if (reason === 'clients' && !rules.fenceSettles(servers.length, chunk, master.options.barkfs)) return;
  if (servers.length > 0) startRound(rules, master, chunk, { purpose: 'fence', servers }, host);
}

export function startRound(
  rules: MasterRules,
  master: MasterNode,
  chunk: ChunkMetadata,
  { purpose, servers }: Pick<VersionRound, 'purpose' | 'servers'>,
  host: MasterHost,
): void {
  const version = rules.nextVersion(chunk);
  master.leading.versions.granting.push({ handle: chunk.handle, version, servers: servers.slice() });
  master.leading.busy.add(chunk.handle);
  for (const server of chunk.version === 0 ? servers : []) {
    const live = master.leading.servers.get(server);
    if (live !== undefined) live.recentCreations += 1;
  }
  coordinationOf(master, chunk.handle).round = {
    version,
    purpose,
    servers: servers.slice(),
    adopted: [],
    digests: [],
    phase: 'logging',
    startedAt: host.clock.monotonic(),
  };
}

/** Adds the collected changes of versions to the log, unless earlier ones are not committed yet. */
export function proposeVersions(master: MasterNode, host: MasterHost): void {
  const { versions } = master.leading;
  const { granting, granted, isCommitting } = versions;
  if (isCommitting || granting.length + granted.length === 0) return;
  if (!host.propose({ kind: 'versions', granting, granted })) return;
  master.leading.versions = { granting: [], granted: [], isCommitting: true };
}

export function onVersionsApplied(
  rules: MasterRules,
  master: MasterNode,
  { granting, granted }: OperationOf<'versions'>,
  refused: readonly ChunkHandle[],
  host: MasterHost,
): void {
  master.leading.versions.isCommitting = false;
  for (const { handle, version } of granting) {
    onVersionProposed(master, handle, version, !refused.includes(handle), host);
  }
  for (const { handle, version } of granted) {
    updateNeed(rules, master, handle);
    onVersionGranted(rules, master, handle, version, !refused.includes(handle), host);
  }
}

/** Asks the replicas to adopt the version. */
function onVersionProposed(
  master: MasterNode,
  handle: ChunkHandle,
  version: number,
  accepted: boolean,
  host: MasterHost,
): void {
  const coordination = master.leading.coordination.get(handle);
  const round = coordination === undefined ? null : coordination.round;
  if (coordination === undefined || round === null || round.version !== version) return;
  if (!accepted) {
    coordination.round = null;
    return;
  }
  round.phase = 'adopting';
  sendAdoptVersion(master, coordination, round, host);
}

function sendAdoptVersion(
  master: MasterNode,
  coordination: ChunkCoordination,
  round: VersionRound,
  host: MasterHost,
): void {
  const { chunks } = master.machine;
  const { handle, version, origin } = chunks.get(coordination.handle)!;
  const copy = origin && { origin: { ...origin, version: chunks.get(origin.source)?.version ?? 0 } };
  const order: OrderBody = { type: 'adopt-version', handle, version: round.version, create: version === 0, ...copy };
  for (const server of round.servers) {
    if (!round.adopted.includes(server)) sendOrder(master, server, order, host);
  }
}

/** Counts the ack of a replica, and completes the round with the last one. */
export function onVersionAdopted(
  rules: MasterRules,
  master: MasterNode,
  server: NodeId,
  message: Extract<ServerReport, { type: 'version-adopted' }>,
  host: MasterHost,
): void {
  const { handle, version, sentAt, digest } = message;
  const coordination = master.leading.coordination.get(handle);
  if (coordination === undefined) return;
  const round = coordination.round;
  const isExpected =
    round !== null && round.version === version && round.phase === 'adopting' && round.servers.includes(server);
  if (round === null || !isExpected) {
    // The round is over. The next report of the server contains its version.
    return;
  }
  const isNews = recordReplica(rules, master, server, { handle, version, corrupt: false }, sentAt);
  // The replica became corrupt after it sent the ack.
  if (!isNews && findReplica(coordination, server)?.corrupt === true) return;
  if (round.adopted.includes(server)) return;
  round.adopted.push(server);
  round.digests.push(digest);
  if (!rules.roundIsComplete(round)) return;
  if (rules.needsEqualReplicas(master.options.barkfs) && round.digests.some((other) => other !== digest)) {
    host.probe.sometimes('barkfs/unequal-replicas');
    // The primary may be left out. It has given up its lease, so writers need not wait until that expires.
    if (rules.leaseIsOver(coordination.lease, round.adopted, host.clock.monotonic())) coordination.lease = null;
    shrinkRound(rules, master, coordination, largestEqualGroup(round), host);
    return;
  }
  const isLeased = round.purpose === 'lease';
  const chunk = master.machine.chunks.get(handle)!;
  const isSettled = isLeased || rules.fenceSettles(round.servers.length, chunk, master.options.barkfs);
  if (!isSettled) host.probe.sometimes('barkfs/unsettled-fence');
  master.leading.versions.granted.push({ handle, version, isLeased, isSettled });
  round.phase = 'committing';
}

/** Any group would be safe: replicas only differ by writes that no client has seen succeed. */
function largestEqualGroup({ adopted, digests }: VersionRound): NodeId[] {
  const groups = digests.map((digest) => adopted.filter((_, position) => digests[position] === digest));
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest));
}

/** Grants the lease, once the version is current. */
function onVersionGranted(
  rules: MasterRules,
  master: MasterNode,
  handle: ChunkHandle,
  version: number,
  accepted: boolean,
  host: MasterHost,
): void {
  const coordination = master.leading.coordination.get(handle);
  const round = coordination === undefined ? null : coordination.round;
  if (coordination === undefined || round === null || round.version !== version) return;
  coordination.round = null;
  if (!accepted) return;
  const now = host.clock.monotonic();
  const previous = coordination.lease;
  if (rules.leaseIsOver(previous, round.adopted, now)) {
    if (previous !== null && now > previous.expiresAt) host.probe.sometimes('barkfs/lease-expired');
    coordination.lease = null;
    if (round.purpose === 'lease') {
      grantLease(rules, master, coordination, round, previous === null ? NO_SERVER : previous.primary, host);
    }
  }
  host.probe.sometimes(round.purpose === 'lease' ? 'barkfs/version-raised' : 'barkfs/fenced');
}

/** Resends requests that may be lost. Continues without replicas that are corrupt or do not reply in time. */
export function checkRound(
  rules: MasterRules,
  master: MasterNode,
  coordination: ChunkCoordination,
  host: MasterHost,
): void {
  const round = coordination.round;
  const now = host.clock.monotonic();
  if (round?.phase !== 'adopting') return;
  const usable = round.servers.filter((server) => mayStillAdopt(master, coordination, server));
  const areAllUsable = usable.length === round.servers.length;
  if (areAllUsable && now - round.startedAt <= master.options.barkfs.roundTimeoutMicros) {
    sendAdoptVersion(master, coordination, round, host);
    return;
  }
  // A corrupt replica must not count, even if its ack is still in flight.
  shrinkRound(rules, master, coordination, areAllUsable ? round.adopted : usable, host);
}

/** Abandons the round, and starts another one with some of its servers. */
function shrinkRound(
  rules: MasterRules,
  master: MasterNode,
  coordination: ChunkCoordination,
  servers: readonly NodeId[],
  host: MasterHost,
): void {
  const chunk = master.machine.chunks.get(coordination.handle)!;
  const { purpose } = coordination.round!;
  coordination.round = null;
  const isEnough = rules.hasEnoughReplicas(servers.length, chunk, master.options.barkfs);
  // A copy replaces its source with its first version, so it has no reserve.
  if (servers.length === 0 || (!isEnough && chunk.version === 0)) return;
  host.probe.sometimes('barkfs/round-shrunk');
  // With too few replicas for a lease, a fence allows to clone them.
  startRound(rules, master, chunk, { purpose: isEnough ? purpose : 'fence', servers }, host);
}

/**
 * Whether the server can still adopt the version. False if its replica is corrupt, or if it has no space for a new one.
 */
function mayStillAdopt(master: MasterNode, coordination: ChunkCoordination, server: NodeId): boolean {
  const replica = findReplica(coordination, server);
  return replica === undefined ? master.leading.servers.get(server)?.diskIsFull !== true : !replica.corrupt;
}
