/**
 * The BarkFS master, a service built on Raft whose state machine is in `metadata/`. The leader proposes operations and
 * acts on them once they are committed. See docs/internals/barkfs.md for the differences from GFS.
 */
import type { NodeId } from '@barksim/authoring';
import type { NodeProgram } from '@barksim/authoring/protocols';
import { makeRaftProgram } from '../../raft/program.ts';
import { correctRaftRules, type RaftRules } from '../../raft/rules/rules.ts';
import type { LeaderProgram } from '../../raft/service.ts';
import type { StateMachine } from '../../raft/state-machine.ts';
import { BARKFS_MESSAGE_TYPES, NO_SERVER, type BarkfsMessage } from '../messages.ts';
import { applyMasterOperation } from '../metadata/apply-operation.ts';
import { restoreCheckpoint, takeCheckpoint } from '../metadata/checkpoint.ts';
import { emptyMetadata, type MasterMetadata } from '../metadata/master-metadata.ts';
import { queryNamespace } from '../metadata/namespace.ts';
import type { MasterOperation, OperationResult } from '../metadata/operations.ts';
import type { BarkfsOptions } from '../options.ts';
import { onChunkRemoved } from './chunk-directory.ts';
import {
  onChunkAdded,
  onFindLocations,
  onFindPrimary,
  onLeaseHeld,
  replyToWaitingClients,
  serveWaitingClients,
} from './chunk-requests.ts';
import { deleteBadReplicas, onHeartbeat, onRegister, onReplicaDeleted, removeDeadServers } from './chunk-servers.ts';
import {
  onChangeApplied,
  onChangeNamespace,
  onDrain,
  onOpenSession,
  onPurgeOrphans,
  onQueryNamespace,
} from './client-requests.ts';
import { checkLease } from './leases.ts';
import { endChecksIfIdle, sessionOf } from './master-context.ts';
import { correctMasterRules, type MasterRules } from './master-rules.ts';
import {
  newLeadingState,
  type LeadingState,
  type Master,
  type MasterHost,
  type MasterNode,
  type MasterOptions,
  type MasterState,
  type MasterTimer,
} from './master-state.ts';
import { planMoves } from './moves.ts';
import { onReplaceMaster } from './replace-master.ts';
import { checkClone, onChunkCloned, replicateChunks } from './replication.ts';
import { onAskReport } from './reports.ts';
import { checkRound, onVersionAdopted, onVersionsApplied, proposeVersions } from './version-rounds.ts';

export type MetadataMachine = StateMachine<MasterMetadata, MasterOperation>;
export type MasterProgram = NodeProgram<MasterState, any, any, MasterOptions>;

/**
 * Creates the node program for a master, which uses Raft to replicate the metadata.
 *
 * @example
 * import { makeMasterProgram } from 'barkfs/nodes';
 *
 * const program = makeMasterProgram();
 */
export function makeMasterProgram(
  rules: MasterRules = correctMasterRules,
  raftRules: RaftRules = correctRaftRules,
  machine: MetadataMachine = metadataMachine,
): MasterProgram {
  const program = makeRaftProgram(raftRules, { machine, leaderProgram: makeLeaderProgram(rules) });
  return { ...program, kind: 'master' } as unknown as MasterProgram;
}

export const metadataMachine: MetadataMachine = {
  create: emptyMetadata,
  apply: applyMasterOperation,
  // Clients don't use this. They send BarkFS messages, because the state machine doesn't know replica locations.
  read: (metadata) => queryNamespace(metadata, 'list', '/'),
  snapshot: takeCheckpoint,
  snapshotLists: ['namespace', 'files', 'chunks'],
  restore: restoreCheckpoint,
};

function makeLeaderProgram(
  rules: MasterRules,
): LeaderProgram<MasterMetadata, MasterOperation, LeadingState, BarkfsMessage, MasterTimer, MasterOptions> {
  const masterOf = ({ options, currentTerm, machine, leading }: MasterNode, host: MasterHost): Master => {
    return { options, currentTerm, machine, leading, rules, host };
  };
  return {
    messageTypes: BARKFS_MESSAGE_TYPES,
    timerTypes: ['tick'],
    lead: (metadata, { barkfs }, host) => beginToLead(rules, metadata, barkfs, host),
    needsConfirmation: rules.needsConfirmation,
    onMessage(node, message, from, host) {
      const master = masterOf(node, host);
      handleMessage(master, message, from);
      proposeVersions(master);
    },
    onTimer(node, _timer, host) {
      const master = masterOf(node, host);
      tick(master);
      proposeVersions(master);
      host.after(master.options.barkfs.heartbeatMicros, { type: 'tick' });
    },
    onApplied(node, operation, result, host) {
      const master = masterOf(node, host);
      onApplied(master, operation, result);
      proposeVersions(master);
    },
    redirect(message, from, leader, host) {
      const request = 'request' in message ? message.request : 0;
      host.send(from, { type: 'other-master', request, leader });
    },
  };
}

/**
 * Creates a new leader's state. Leases aren't in the log, so the leader assumes that every written chunk is leased to
 * an unknown primary, until either that primary registers or the lease is sure to have expired.
 */
function beginToLead(
  rules: MasterRules,
  metadata: MasterMetadata,
  options: BarkfsOptions,
  host: MasterHost,
): LeadingState {
  const now = host.clock.monotonic();
  host.after(options.heartbeatMicros, { type: 'tick' });
  const leading = newLeadingState(metadata, options, now);
  const expiresAt = rules.earlierLeaseExpiry(now, options);
  for (const { handle, version } of metadata.chunks.values()) {
    if (version === 0) continue;
    const coordination = leading.coordination.get(handle)!;
    coordination.lease = { primary: NO_SERVER, version, replicas: [], grantedAt: now, expiresAt, confirmed: false };
  }
  return leading;
}

function handleMessage(master: Master, message: BarkfsMessage, from: NodeId): void {
  switch (message.type) {
    case 'open-session':
      onOpenSession(master, message, from);
      break;
    case 'change-namespace':
      onChangeNamespace(master, message, from);
      break;
    case 'drain':
      onDrain(master, message, from);
      break;
    case 'purge-orphans':
      onPurgeOrphans(master, message, from);
      break;
    case 'replace-master':
      onReplaceMaster(master, message, from);
      break;
    case 'ask-report':
      onAskReport(master, message, from);
      break;
    case 'query-namespace':
      onQueryNamespace(master, message, from);
      break;
    case 'find-locations':
      onFindLocations(master, message, from);
      break;
    case 'find-primary':
      onFindPrimary(master, message, from);
      break;
    case 'register':
      onRegister(master, message, from);
      break;
    case 'heartbeat':
      onHeartbeat(master, message, from);
      break;
    case 'version-adopted':
      if (message.session === sessionOf(master, from)) onVersionAdopted(master, from, message);
      break;
    case 'lease-held':
      if (message.session === sessionOf(master, from)) onLeaseHeld(master, from, message);
      break;
    case 'chunk-cloned':
      if (message.session === sessionOf(master, from)) onChunkCloned(master, from, message);
      break;
    case 'replica-deleted':
      if (message.session === sessionOf(master, from)) onReplicaDeleted(master, from, message);
      break;
    default:
      break;
  }
}

/** Acts on the result of an operation that this leader proposed. */
function onApplied(master: Master, operation: MasterOperation, result: OperationResult): void {
  const { leading, host } = master;
  for (const handle of 'removedChunks' in result ? result.removedChunks : []) onChunkRemoved(master, handle);
  switch (operation.kind) {
    case 'open-session':
      if (result.kind === 'session-opened') {
        host.send(operation.client, { type: 'session-opened', request: operation.request, session: result.session });
      }
      break;
    case 'namespace':
    case 'drain':
    case 'purge-orphans':
      onChangeApplied(master, operation, result);
      break;
    case 'expire':
      leading.expiring = leading.expiring.filter((fileId) => fileId !== operation.fileId);
      if (result.kind === 'expired') host.probe.sometimes('barkfs/deleted-file-removed');
      break;
    case 'add-chunk':
      onChunkAdded(master, operation, result);
      break;
    case 'versions':
      if (result.kind === 'versions-set') onVersionsApplied(master, operation, result.refused);
      for (const { handle } of operation.granted) {
        const coordination = leading.coordination.get(handle);
        if (coordination !== undefined) replyToWaitingClients(master, coordination);
      }
      // Start the clones now, before a client can request a lease on a chunk that was fenced for cloning.
      replicateChunks(master);
      break;
  }
}

function tick(master: Master): void {
  const { busy, coordination } = master.leading;
  removeDeadServers(master);
  for (const handle of Array.from(busy)) {
    const chunk = coordination.get(handle);
    if (chunk === undefined) {
      busy.delete(handle);
      continue;
    }
    checkRound(master, chunk);
    checkLease(master, chunk);
    checkClone(master, chunk);
    serveWaitingClients(master, chunk);
    endChecksIfIdle(master, chunk);
  }
  deleteBadReplicas(master);
  planMoves(master);
  replicateChunks(master, Infinity);
  expireDeletedFiles(master);
}

/** Proposes the removal of deleted files that have expired. */
function expireDeletedFiles({ machine, leading, host }: Master): void {
  const wall = host.clock.wall();
  for (const fileId of machine.deletedFiles) {
    if (wall <= machine.files.get(fileId)!.keepUntilWall! || leading.expiring.includes(fileId)) continue;
    if (host.propose({ kind: 'expire', fileId, byWall: wall })) leading.expiring.push(fileId);
  }
}
