/** Checks outgoing messages: replica locations from masters, and data and acks from chunk servers. */
import { formatMicros, type NodeId } from '@barksim/authoring';
import { payloadText } from '@barksim/authoring/protocols';
import type { BarkfsMessage, Bytes, ChunkHandle, MasterState, ServerOrder } from '@barksim/barkfs-nodes/barkfs';
import { checkAcknowledgedMutation, checkReplicasAgree, recordClone } from './durability-checks.ts';
import { checkExtensionsGranted, checkExtensionsRequested, recordGrant } from './lease-checks.ts';
import { acknowledge, findMutation, findStaleByte, mutationOrder } from './models/chunk-ledger.ts';
import { findReplica } from './models/replica-view.ts';
import { chunkOf, ledgerOf, watchedServer, type MessageOf, type ObserverContext } from './observer-context.ts';
import { checkCloneBandwidth, checkCloneOrder } from './placement-checks.ts';
import {
  APPLIED_ONCE,
  INTEGRITY,
  NO_FALSE_DEATH,
  NO_RESURRECTION,
  NO_STALE_PARTICIPATION,
  OLD_MESSAGES_IGNORED,
  READ_FRESHNESS,
  REDUNDANCY,
  REPLICA_ORDER,
  VERSION_MONOTONIC,
} from './property-names.ts';

type Grant = MessageOf<'grant-lease'>;
type MutationReply = MessageOf<'mutation-reply'>;

export function checkMessage(context: ObserverContext, from: NodeId, to: NodeId, message: BarkfsMessage): void {
  if (wasReplaced(context, from)) return;
  switch (message.type) {
    case 'chunk-found':
      for (const { handle, version, replicas } of [message, ...message.following]) {
        checkReportedVersion(context, handle, version);
        checkParticipants(context, handle, replicas, 'sent to clients');
      }
      break;
    case 'registered':
    case 'heartbeat-reply':
    case 'unknown-session':
      checkSession(context, from, to, message);
      checkHeartbeatIsNew(context, from, to, message);
      if (message.type === 'heartbeat-reply') checkExtensionsGranted(context, from, to, message);
      break;
    case 'version-adopted':
      watchedServer(context, from).owedAcks.delete(message.handle);
      break;
    case 'heartbeat':
      checkExtensionsRequested(context, from, message);
      break;
    case 'grant-lease':
      checkParticipants(context, message.handle, [to, ...message.secondaries], 'part of a lease');
      checkGrant(context, to, message);
      checkCopies(context, to, message);
      recordGrant(context, from, to, message);
      break;
    case 'clone-chunk':
      checkParticipants(context, message.handle, message.sources, 'cloned');
      checkCloneOrder(context, from, to, message);
      break;
    case 'read-reply':
    case 'chunk-copy':
      checkBytes(context, from, message.handle, message.offset, payloadText(message.data));
      break;
    case 'chunk-cloned':
      checkCloneBandwidth(context, from, message);
      recordClone(context, from, message.handle, message.version);
      checkReplicasAgree(context, message.handle);
      break;
    case 'mutation-reply':
      if (message.serial > 0) checkAppliedOnce(context, from, to, message);
      if (message.outcome === 'ok') recordAck(context, from, message);
      break;
    default:
      break;
  }
}

/** Whether the node is a master from an outdated term, which may not have seen the latest operations. */
function wasReplaced({ view, options, state }: ObserverContext, node: NodeId): boolean {
  return options.masters.includes(node) && (view.stateOf(node) as MasterState).currentTerm < state.terms.at(-1)!;
}

/** Checks that the leader doesn't drop a server's session if it heard from that server recently. */
function checkSession(
  { state, view, options, report }: ObserverContext,
  master: NodeId,
  server: NodeId,
  order: ServerOrder,
): void {
  const { type, session, term } = order;
  const now = view.monotonicClockOf(master);
  const known = state.sessions.get(server);
  const acceptedAt = 'acceptedAt' in order ? order.acceptedAt : known?.acceptedAt;
  const isKnown = known?.session === session && known.term === term && known.acceptedAt === acceptedAt;
  // A duplicate registration doesn't show that the server is still alive.
  if (type === 'heartbeat-reply' || (type === 'registered' && !isKnown))
    state.sessions.set(server, { session, term, acceptedAt, heardAt: now });
  if (type !== 'unknown-session' || !isKnown || now - known.heardAt >= options.serverTimeoutMicros) return;
  report.violation(
    NO_FALSE_DEATH,
    `a chunk server only counts as dead after ${formatMicros(options.serverTimeoutMicros)} of silence`,
    `${view.nameOf(master)} removed ${view.nameOf(server)} after at most ${formatMicros(now - known.heardAt)}`,
    [master, server],
  );
}

/** Checks that the leader never accepts heartbeats out of order. A new registration resets the order. */
function checkHeartbeatIsNew(
  { state, view, report }: ObserverContext,
  master: NodeId,
  server: NodeId,
  order: ServerOrder,
): void {
  const key = `${master}:${server}`;
  if (order.type === 'registered') state.heartbeats.delete(key);
  if (order.type !== 'heartbeat-reply') return;
  const last = state.heartbeats.get(key) ?? -1;
  state.heartbeats.set(key, order.sentAt);
  if (order.sentAt > last) return;
  const heartbeat = `${view.nameOf(server)}'s heartbeat from time ${order.sentAt}`;
  const seen = `${view.nameOf(master)} accepted ${heartbeat} after the one from time ${last}`;
  report.violation(OLD_MESSAGES_IGNORED, 'a master ignores old heartbeats', seen, [master, server]);
}

/** Checks that the master tells clients a chunk's current version, and never points them to a removed chunk. */
function checkReportedVersion(context: ObserverContext, handle: ChunkHandle, version: number): void {
  const chunk = chunkOf(context, handle);
  if (chunk === undefined) {
    // One event may commit many entries. The request is then concurrent with the removal, and may be answered first.
    if (context.state.removedChunks.get(handle) === context.view.nowMicros) return;
    const seen = `a client got the location of chunk ${handle}`;
    context.report.violation(NO_RESURRECTION, 'removed chunks stay removed', seen, context.options.masters);
  } else if (version !== chunk.version) {
    context.report.violation(
      READ_FRESHNESS,
      `clients get the current version of chunk ${handle}, ${chunk.version}`,
      `version ${version}`,
      context.options.masters,
    );
  }
}

/** Checks that no stale replica is used. A missing replica is harmless, because its server refuses the request. */
function checkParticipants(
  context: ObserverContext,
  handle: ChunkHandle,
  servers: readonly NodeId[],
  part: string,
): void {
  const chunk = chunkOf(context, handle);
  if (chunk === undefined) return;
  for (const server of servers) {
    const stored = findReplica(context.view, server, handle);
    if (stored !== undefined && stored.version < chunk.version) {
      context.report.violation(
        NO_STALE_PARTICIPATION,
        `only replicas of chunk ${handle} at version ${chunk.version} or later are ${part}`,
        `${context.view.nameOf(server)} has version ${stored.version}`,
        [server],
      );
    }
  }
}

/** Checks that there is one lease per version. The master may repeat the same grant. */
function checkGrant(context: ObserverContext, primary: NodeId, { handle, version, secondaries }: Grant): void {
  const { grants } = context.state;
  const key = `${handle}@${version}`;
  const grant = `${primary} with ${secondaries.join(', ')}`;
  const before = grants.get(key);
  if (before === undefined) {
    grants.set(key, grant);
  } else if (before !== grant) {
    context.report.violation(
      VERSION_MONOTONIC,
      `there is only one lease on chunk ${handle} at version ${version}`,
      `leases were granted to both node ${before} and node ${grant}`,
      [primary],
    );
  }
}

/** Checks that a lease covers enough replicas, since only those replicas receive its mutations. */
function checkCopies(context: ObserverContext, primary: NodeId, { handle, secondaries }: Grant): void {
  const least = Math.min(context.options.minReplicas, chunkOf(context, handle)?.replicationGoal ?? 0);
  const copies = 1 + secondaries.length;
  if (copies >= least) return;
  context.report.violation(
    REDUNDANCY,
    `acknowledged mutations of chunk ${handle} are on at least ${least} disks`,
    `the lease has ${copies} ${copies === 1 ? 'replica' : 'replicas'}`,
    [primary],
  );
}

function checkBytes(context: ObserverContext, server: NodeId, handle: ChunkHandle, offset: number, data: Bytes): void {
  const wrong = findStaleByte(ledgerOf(context, handle), data, offset, data.length, () => false);
  if (wrong < 0) return;
  context.report.violation(
    INTEGRITY,
    `every byte served from chunk ${handle} was either written at that position or is zero`,
    `${context.view.nameOf(server)} sent ${JSON.stringify(data[wrong - offset])} for byte ${wrong}`,
    [server],
  );
}

/** Checks that a primary doesn't reapply a duplicate request. A new request for the same write is allowed. */
function checkAppliedOnce(
  { state, report, view }: ObserverContext,
  primary: NodeId,
  client: NodeId,
  { request, handle, version, serial }: MutationReply,
): void {
  const key = `${client}:${request}:${handle}@${version}`;
  const first = state.serials.get(key) ?? serial;
  state.serials.set(key, first);
  if (first === serial) return;
  const seen = `${view.nameOf(primary)} applied ${view.nameOf(client)}'s request as mutations ${first} and ${serial}`;
  report.violation(APPLIED_ONCE, 'a primary applies each request at most once', seen, [primary, client]);
}

function recordAck(context: ObserverContext, primary: NodeId, { handle, version, serial }: MutationReply): void {
  const ledger = ledgerOf(context, handle);
  const mutation = findMutation(ledger, mutationOrder(version, serial));
  if (mutation === undefined) {
    context.report.violation(
      REPLICA_ORDER,
      'the primary only acknowledges mutations that it has applied',
      `${context.view.nameOf(primary)} acknowledged mutation ${serial} of chunk ${handle} at version ${version} ` +
        'without applying it',
      [primary],
    );
    return;
  }
  if (mutation.acknowledged) return;
  acknowledge(ledger, mutation, context.view.nowMicros);
  checkAcknowledgedMutation(context, ledger, mutation);
}
