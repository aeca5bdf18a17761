/**
 * Raises a chunk's version in a round of messages to its replicas (docs/internals/barkfs.md, Versions). A chunk's first
 * round also creates the replicas.
 *
 * Invariant: a replica at the current version was part of the round that made the version current, or was cloned while
 * nobody could write at that version.
 */
import type { NodeId } from '@barksim/authoring';
import { corruptOnAll, isCorrupt } from '../corrupt-blocks.ts';
import { NO_SERVER, type OrderBody, type ServerReport } from '../messages.ts';
import type { ChunkMetadata } from '../metadata/master-metadata.ts';
import type { ChunkHandle, OperationOf } from '../metadata/operations.ts';
import { recordReplica, updateNeed } from './chunk-directory.ts';
import { findLostBlocks, usableReplicas } from './damaged-chunks.ts';
import { grantLease } from './leases.ts';
import { coordinationOf, currentServers, findReplica, reserveServers, sendOrder } from './master-context.ts';
import type { ChunkCoordination, KnownReplica, Master, MasterNode, VersionRound } from './master-state.ts';
import { chooseServers, loadOf, serverLoads } from './placement.ts';

/**
 * Returns the servers that should get the chunk's next version, up to the replication goal: those with current replicas
 * or, failing that, `reserveServers`. If the chunk has no replicas yet, chooses new servers.
 */
export function roundCandidates(master: Master, chunk: ChunkMetadata): NodeId[] {
  const { rules, host } = master;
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
 * Raises the version without granting a lease, which blocks all writes to the chunk. This works even if the primary
 * doesn't reply, because every write needs all the secondaries.
 *
 * Does nothing if the chunk has no replicas, or if a clone or version change is in progress. When called for waiting
 * clients (`reason` is `clients`), it also requires enough good replicas (see `fenceSettles`), unless a block is
 * already lost on all of them.
 *
 * Corrupt replicas are included as long as the chunk has too few good ones. This keeps them from going stale, in case
 * they turn out to hold the only intact copy of a block.
 */
export function startFence(master: Master, chunk: ChunkMetadata, reason: 'clients' | 'replication'): void {
  const { rules, host } = master;
  const { round, clone, replicas } = coordinationOf(master, chunk.handle);
  if (round !== null || clone !== null) return;
  const good = roundCandidates(master, chunk);
  const settlesRemains = reason === 'clients' && findLostBlocks(master, chunk, host.clock.monotonic()).length > 0;
  if (reason === 'clients' && !settlesRemains && !rules.fenceSettles(good.length, chunk, master.options.barkfs)) return;
  const usable = good.length < chunk.replicationGoal ? usableReplicas(replicas, chunk) : [];
  const others = good.length === 0 ? usable : usable.filter(isCorrupt);
  const servers = [...new Set([...good, ...others.map(({ server }) => server)])];
  if (servers.length > 0) startRound(master, chunk, { purpose: 'fence', servers, settlesRemains });
}

type RoundPlan = Pick<VersionRound, 'purpose' | 'servers'> & Partial<Pick<VersionRound, 'settlesRemains'>>;

export function startRound(
  master: Master,
  chunk: ChunkMetadata,
  { purpose, servers, settlesRemains = false }: RoundPlan,
): void {
  const version = master.rules.nextVersion(chunk);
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
    settlesRemains,
    adopted: [],
    digests: [],
    phase: 'logging',
    startedAt: master.host.clock.monotonic(),
  };
}

/** Proposes the accumulated version changes, unless the previous batch is still being committed. */
export function proposeVersions(master: Master): void {
  const { versions } = master.leading;
  const { granting, granted, isCommitting } = versions;
  if (isCommitting || granting.length + granted.length === 0) return;
  if (!master.host.propose({ kind: 'versions', granting, granted })) return;
  master.leading.versions = { granting: [], granted: [], isCommitting: true };
}

export function onVersionsApplied(
  master: Master,
  { granting, granted }: OperationOf<'versions'>,
  refused: readonly ChunkHandle[],
): void {
  master.leading.versions.isCommitting = false;
  for (const { handle, version } of granting) {
    onVersionProposed(master, handle, version, !refused.includes(handle));
  }
  for (const { handle, version } of granted) {
    updateNeed(master, handle);
    onVersionGranted(master, handle, version, !refused.includes(handle));
  }
}

/** Asks a chunk's replicas to persist a proposed version, now that the proposal is committed. */
function onVersionProposed(master: Master, handle: ChunkHandle, version: number, accepted: boolean): void {
  const coordination = master.leading.coordination.get(handle);
  if (coordination?.round?.version !== version) return;
  const { round } = coordination;
  if (!accepted) {
    coordination.round = null;
    return;
  }
  round.phase = 'adopting';
  sendAdoptVersion(master, coordination, round);
}

function sendAdoptVersion(master: Master, coordination: ChunkCoordination, round: VersionRound): void {
  const { chunks } = master.machine;
  const { handle, version, origin } = chunks.get(coordination.handle)!;
  const copy = origin && { origin: { ...origin, version: chunks.get(origin.source)?.version ?? 0 } };
  const order: OrderBody = { type: 'adopt-version', handle, version: round.version, create: version === 0, ...copy };
  for (const server of round.servers) {
    if (!round.adopted.includes(server)) sendOrder(master, server, order);
  }
}

/** Records that a replica has persisted the proposed version. Once all have, the version can become current. */
export function onVersionAdopted(
  master: Master,
  server: NodeId,
  message: Extract<ServerReport, { type: 'version-adopted' }>,
): void {
  const { handle, version, sentAt } = message;
  const coordination = master.leading.coordination.get(handle);
  if (coordination === undefined) return;
  const round = coordination.round;
  // If the round is over, the server's next report will include its version.
  if (round?.version !== version || round.phase !== 'adopting' || !round.servers.includes(server)) return;
  recordReplica(master, server, message, sentAt);
  if (round.adopted.includes(server) || !mayStillAdopt(master, coordination, server)) return;
  round.adopted.push(server);
  round.digests.push(message.digest);
  if (master.rules.roundIsComplete(round)) completeRound(master, coordination, round);
}

/**
 * Queues the proposed version to become current. If the replicas must be identical but aren't, it instead restarts the
 * version change with only replicas that match each other.
 */
function completeRound(master: Master, coordination: ChunkCoordination, round: VersionRound): void {
  const { rules, host } = master;
  const { handle } = coordination;
  const now = host.clock.monotonic();
  const chunk = master.machine.chunks.get(handle)!;
  // A server that has the lost block may have registered during the round.
  const settlesRemains = round.settlesRemains && findLostBlocks(master, chunk, now).length > 0;
  // Corrupt replicas that are only used to assemble a copy may differ, because strict reads never see them.
  // A replica that the master has forgotten since it adopted the version may come back intact, so it has to match.
  const areAllCorrupt = replicasOn(coordination, round.servers).filter(isCorrupt).length === round.servers.length;
  const mustBeEqual = rules.needsEqualReplicas(master.options.barkfs) && (!areAllCorrupt || settlesRemains);
  if (mustBeEqual && new Set(round.digests).size > 1) {
    host.probe.sometimes('barkfs/unequal-replicas');
    // The new round may exclude the primary. If it already gave up its lease, don't make writers wait for the expiry.
    if (rules.leaseIsOver(coordination.lease, round.adopted, now)) coordination.lease = null;
    shrinkRound(master, coordination, { servers: bestEqualGroup(coordination, round), settlesRemains });
    return;
  }
  const isLeased = round.purpose === 'lease';
  const goodCount = countGood(coordination, round.servers);
  const isSettled = isLeased || settlesRemains || rules.fenceSettles(goodCount, chunk, master.options.barkfs);
  if (!isSettled) host.probe.sometimes('barkfs/unsettled-fence');
  if (settlesRemains) host.probe.sometimes('barkfs/remains-settled');
  master.leading.versions.granted.push({ handle, version: round.version, isLeased, isSettled });
  round.phase = 'committing';
}

function replicasOn({ replicas }: ChunkCoordination, servers: readonly NodeId[]): KnownReplica[] {
  return replicas.filter(({ server }) => servers.includes(server));
}

/** Counts the intact replicas on these servers. One that was deleted after it adopted the version doesn't count. */
function countGood(coordination: ChunkCoordination, servers: readonly NodeId[]): number {
  return replicasOn(coordination, servers).filter((replica) => !isCorrupt(replica)).length;
}

/**
 * Groups the replicas by content hash and returns the group with the most uncorrupted replicas. In a tie, the group
 * with the most intact blocks wins. Any group would be safe, because replicas differ only in unacknowledged writes.
 */
function bestEqualGroup(coordination: ChunkCoordination, { adopted, digests }: VersionRound): NodeId[] {
  const groups = digests.map((digest) => adopted.filter((_, position) => digests[position] === digest));
  const countLacking = (group: NodeId[]): number => corruptOnAll(replicasOn(coordination, group)).length;
  return groups.reduce((best, group) => {
    const moreGood = countGood(coordination, group) - countGood(coordination, best);
    return (moreGood || countLacking(best) - countLacking(group)) > 0 ? group : best;
  });
}

/** Finishes a version change once it is committed, and grants a lease if that was its purpose. */
function onVersionGranted(master: Master, handle: ChunkHandle, version: number, accepted: boolean): void {
  const { rules, host } = master;
  const coordination = master.leading.coordination.get(handle);
  if (coordination?.round?.version !== version) return;
  const { round } = coordination;
  coordination.round = null;
  if (!accepted) return;
  const now = host.clock.monotonic();
  const previous = coordination.lease;
  if (rules.leaseIsOver(previous, round.adopted, now)) {
    if (previous !== null && now > previous.expiresAt) host.probe.sometimes('barkfs/lease-expired');
    coordination.lease = null;
    if (round.purpose === 'lease') {
      grantLease(master, coordination, round, previous === null ? NO_SERVER : previous.primary);
    }
  }
  host.probe.sometimes(round.purpose === 'lease' ? 'barkfs/version-raised' : 'barkfs/fenced');
}

/** Resends unacknowledged `adopt-version` commands, or starts over without replicas that are slow or unusable. */
export function checkRound(master: Master, coordination: ChunkCoordination): void {
  const round = coordination.round;
  const now = master.host.clock.monotonic();
  if (round?.phase !== 'adopting') return;
  const usable = round.servers.filter((server) => mayStillAdopt(master, coordination, server));
  const areAllUsable = usable.length === round.servers.length;
  if (areAllUsable && now - round.startedAt <= master.options.barkfs.roundTimeoutMicros) {
    sendAdoptVersion(master, coordination, round);
    return;
  }
  // A corrupt replica must not get the lease, even if its ack is still in flight.
  shrinkRound(master, coordination, { servers: areAllUsable ? round.adopted : usable });
}

/** Abandons the version change in progress, and starts another one with a subset of its servers. */
function shrinkRound(master: Master, coordination: ChunkCoordination, plan: Omit<RoundPlan, 'purpose'>): void {
  const { servers } = plan;
  const chunk = master.machine.chunks.get(coordination.handle)!;
  const { purpose } = coordination.round!;
  coordination.round = null;
  const isEnough = master.rules.hasEnoughReplicas(servers.length, chunk, master.options.barkfs);
  // A copied chunk drops its reference to the source at its first version, so it has no older replicas to fall back on.
  if (servers.length === 0 || (!isEnough && chunk.version === 0)) return;
  master.host.probe.sometimes('barkfs/round-shrunk');
  // If there are too few replicas for a lease, fence them instead so that they can be cloned.
  startRound(master, chunk, { ...plan, purpose: isEnough ? purpose : 'fence' });
}

/**
 * Whether the server can still accept the proposed version. A server without a replica needs free space to create one.
 * A server with a corrupt replica can only accept a version that blocks writes to an existing chunk (see `startFence`).
 */
function mayStillAdopt({ leading, machine }: MasterNode, coordination: ChunkCoordination, server: NodeId): boolean {
  const replica = findReplica(coordination, server);
  if (replica === undefined) return leading.servers.get(server)?.diskIsFull !== true;
  if (!isCorrupt(replica)) return true;
  return coordination.round!.purpose === 'fence' && machine.chunks.get(coordination.handle)!.version > 0;
}
