/**
 * A BarkFS chunk server. It stores replicas, orders mutations as a primary, applies them as a secondary, and serves
 * reads. It starts the same way after a crash as after a clean shutdown.
 */
import type { NodeId } from '@barksim/authoring';
import { followFirst, type NodeProgram } from '@barksim/authoring/protocols';
import { failsWith } from '../disk-failures.ts';
import { BARKFS_MESSAGE_TYPES, NO_SESSION, type BarkfsMessage } from '../messages.ts';
import type { BarkfsOptions } from '../options.ts';
import { finishCheckpoint, recoverReplicas, startCheckpoint, writeCheckpoint } from './checkpoint.ts';
import { correctChunkServerRules, type ChunkServerRules } from './chunk-server-rules.ts';
import {
  CHUNK_SERVER_TIMER_TYPES,
  type ChunkServerHost,
  type ChunkServerState,
  type ChunkServerTimer,
  type ServerContext,
} from './chunk-server-state.ts';
import { continueClones, finishClone, onChunkCopy, onPieceDue, onPullChunk, sendPiece } from './copies.ts';
import { findOtherMaster, onOrder, onOtherMaster, register, sendHeartbeat } from './master-orders.ts';
import {
  failTimedOutMutations,
  onMutation,
  onMutationAck,
  onMutationRequest,
  onOwnMutationsDurable,
} from './mutations.ts';
import { onPushData } from './push-buffer.ts';
import { onRead, serveRead } from './reads.ts';
import { onVersionDurable, updateFiles } from './replica-store.ts';
import { scrub, startScrub } from './scrubber.ts';
import { continueVerification, onVerify } from './verification.ts';

/** The name of a marker written to disk at boot. If the marker is missing, the disk is new. */
const FORMAT_CELL = 'format';

/**
 * Creates the node program for a chunk server, which stores chunk replicas.
 *
 * @example
 * import { makeChunkServerProgram } from 'barkfs/nodes';
 *
 * const program = makeChunkServerProgram();
 */
export function makeChunkServerProgram(
  rules: ChunkServerRules = correctChunkServerRules,
): NodeProgram<ChunkServerState, BarkfsMessage, ChunkServerTimer, BarkfsOptions> {
  return {
    kind: 'chunk-server',
    messageTypes: BARKFS_MESSAGE_TYPES,
    timerTypes: CHUNK_SERVER_TIMER_TYPES,
    start: (host, options) => bootChunkServer(rules, options, host),
    onMessage: (state, message, from, host) => handleMessage({ rules, state, host }, message, from),
    onTimer: (state, timer, host) => handleTimer({ rules, state, host }, timer),
  };
}

function bootChunkServer(rules: ChunkServerRules, options: BarkfsOptions, host: ChunkServerHost): ChunkServerState {
  const format = host.disk.cell<{ readonly layout: number }>(FORMAT_CELL);
  let diskWasEmpty = false;
  // Even a corrupt cell proves that the disk has been used before.
  failsWith('ECORRUPT', () => void (diskWasEmpty = format.read() === undefined));
  const now = host.clock.monotonic();
  const diskIsFull = failsWith('ENOSPC', () => format.write({ layout: 1 }));
  const state: ChunkServerState = {
    options,
    reportedAt: now,
    diskWasEmpty,
    master: followFirst(options.masters),
    masterHeardAt: now,
    session: NO_SESSION,
    acceptedAt: 0,
    term: 0,
    registrationsSent: 0,
    replicas: new Map(),
    fileChanges: [],
    durableIndex: 0,
    checkpointedIndex: 0,
    isCheckpointing: false,
    nextCheckpointAt: host.clock.monotonic() + options.checkpointMicros,
    dropped: new Set(),
    inFlight: [],
    clones: [],
    cloneCount: 0,
    pushed: [],
    inUse: new Set(),
    unreported: new Map(),
    scrub: { handle: 0, offset: 0, hasFailed: false },
    nextScrubAt: now + options.scrubMicros,
    verification: null,
    fullUntil: diskIsFull ? now + options.serverTimeoutMicros : 0,
    freeBytesWhenFull: 0,
    changeCount: 0,
    mutationCount: 0,
    lastMutation: null,
  };
  const context = { rules, state, host };
  if (!recoverReplicas(context)) state.diskWasEmpty = true;
  if (rules.mustRegister(state)) register(context);
  host.after(options.heartbeatMicros, { type: 'tick' });
  return state;
}

function handleMessage(context: ServerContext, message: BarkfsMessage, from: NodeId): void {
  switch (message.type) {
    case 'read':
      onRead(context, message, from);
      break;
    case 'verify':
      onVerify(context, message, from);
      break;
    case 'push-data':
      onPushData(context, message);
      break;
    case 'write':
    case 'append':
      onMutationRequest(context, message, from);
      break;
    case 'mutation':
      onMutation(context, message.mutation, from);
      break;
    case 'mutation-ack':
      onMutationAck(context, message, from);
      break;
    case 'pull-chunk':
      onPullChunk(context, message, from);
      break;
    case 'chunk-copy':
      onChunkCopy(context, message, from);
      break;
    case 'other-master':
      if (from === context.state.master.node) onOtherMaster(context, message);
      break;
    case 'registered':
    case 'unknown-session':
    case 'clone-chunk':
    case 'heartbeat-reply':
    case 'adopt-version':
    case 'grant-lease':
    case 'delete-replica':
      if (from === context.state.master.node) onOrder(context, message);
      break;
    default:
      break;
  }
}

function handleTimer(context: ServerContext, timer: ChunkServerTimer): void {
  const { state } = context;
  switch (timer.type) {
    case 'tick':
      tick(context);
      break;
    case 'version-durable':
      onVersionDurable(context, timer.handle, timer.version);
      break;
    case 'log-durable':
      state.durableIndex = Math.max(state.durableIndex, timer.index);
      updateFiles(context);
      onOwnMutationsDurable(context, timer.index);
      break;
    case 'checkpoint':
      writeCheckpoint(context, timer.index, timer.replicas);
      break;
    case 'checkpoint-durable':
      finishCheckpoint(context, timer.index);
      break;
    case 'read-loaded':
      serveRead(context, timer.request, timer.client);
      break;
    case 'piece-loaded':
      sendPiece(context, timer.request, timer.target);
      break;
    case 'scrub-loaded':
      scrub(context);
      break;
    case 'verification-due':
      continueVerification(context);
      break;
    case 'topology-changed':
      state.options = { ...state.options, ...timer.topology };
      break;
    case 'copy-durable':
      finishClone(context, timer.clone);
      break;
    case 'piece-due':
      onPieceDue(context, timer.clone);
      break;
  }
}

function tick(context: ServerContext): void {
  const { rules, state, host } = context;
  host.after(state.options.heartbeatMicros, { type: 'tick' });
  failTimedOutMutations(context);
  updateFiles(context);
  startCheckpoint(context);
  continueClones(context);
  startScrub(context);
  findOtherMaster(context);
  if (rules.mustRegister(state)) {
    register(context);
  } else if (state.session !== NO_SESSION) {
    sendHeartbeat(context);
  }
}
