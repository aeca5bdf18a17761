/**
 * A BarkFS chunk server. It stores replicas, orders mutations as a primary, applies them as a secondary, and serves
 * reads. It starts the same way after a crash as after a clean shutdown.
 */
import type { NodeId } from '@barksim/authoring';
import { followFirst, type NodeProgram } from '@barksim/authoring/protocols';
import { failsWith } from '../disk-failures.ts';
import type { BarkfsMessage } from '../messages.ts';
import { BARKFS_MESSAGE_TYPES, NO_SESSION } from '../messages.ts';
import type { BarkfsOptions } from '../options.ts';
import { finishCheckpoint, recoverReplicas, startCheckpoint, writeCheckpoint } from './checkpoint.ts';
import type { ChunkServerRules } from './chunk-server-rules.ts';
import { correctChunkServerRules } from './chunk-server-rules.ts';
import type { ChunkServerHost, ChunkServerState, ChunkServerTimer } from './chunk-server-state.ts';
import { CHUNK_SERVER_TIMER_TYPES } from './chunk-server-state.ts';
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
    onMessage: (state, message, from, host) => handleMessage(rules, state, message, from, host),
    onTimer: (state, timer, host) => handleTimer(rules, state, timer, host),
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
  if (!recoverReplicas(state, host)) state.diskWasEmpty = true;
  if (rules.mustRegister(state)) register(state, host);
  host.after(options.heartbeatMicros, { type: 'tick' });
  return state;
}

function handleMessage(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: BarkfsMessage,
  from: NodeId,
  host: ChunkServerHost,
): void {
  switch (message.type) {
    case 'read':
      onRead(state, message, from, host);
      break;
    case 'verify':
      onVerify(state, message, from, host);
      break;
    case 'push-data':
      onPushData(state, message, host);
      break;
    case 'write':
    case 'append':
      onMutationRequest(rules, state, message, from, host);
      break;
    case 'mutation':
      onMutation(rules, state, message.mutation, from, host);
      break;
    case 'mutation-ack':
      onMutationAck(rules, state, message, from, host);
      break;
    case 'pull-chunk':
      onPullChunk(state, message, from, host);
      break;
    case 'chunk-copy':
      onChunkCopy(state, message, from, host);
      break;
    case 'other-master':
      if (from === state.master.node) onOtherMaster(rules, state, message, host);
      break;
    case 'registered':
    case 'unknown-session':
    case 'clone-chunk':
    case 'heartbeat-reply':
    case 'adopt-version':
    case 'grant-lease':
    case 'delete-replica':
      if (from === state.master.node) onOrder(rules, state, message, host);
      break;
    default:
      break;
  }
}

function handleTimer(
  rules: ChunkServerRules,
  state: ChunkServerState,
  timer: ChunkServerTimer,
  host: ChunkServerHost,
): void {
  switch (timer.type) {
    case 'tick':
      tick(rules, state, host);
      break;
    case 'version-durable':
      onVersionDurable(state, timer.handle, timer.version, host);
      break;
    case 'log-durable':
      state.durableIndex = Math.max(state.durableIndex, timer.index);
      updateFiles(state, host);
      onOwnMutationsDurable(rules, state, timer.index, host);
      break;
    case 'checkpoint':
      writeCheckpoint(state, timer.index, timer.replicas, host);
      break;
    case 'checkpoint-durable':
      finishCheckpoint(state, timer.index, host);
      break;
    case 'read-loaded':
      serveRead(rules, state, timer.request, timer.client, host);
      break;
    case 'piece-loaded':
      sendPiece(rules, state, timer.request, timer.target, host);
      break;
    case 'scrub-loaded':
      scrub(rules, state, host);
      break;
    case 'verification-due':
      continueVerification(rules, state, host);
      break;
    case 'topology-changed':
      state.options = { ...state.options, ...timer.topology };
      break;
    case 'copy-durable':
      finishClone(state, timer.clone, host);
      break;
    case 'piece-due':
      onPieceDue(state, timer.clone, host);
      break;
  }
}

function tick(rules: ChunkServerRules, state: ChunkServerState, host: ChunkServerHost): void {
  host.after(state.options.heartbeatMicros, { type: 'tick' });
  failTimedOutMutations(state, host);
  updateFiles(state, host);
  startCheckpoint(state, host);
  continueClones(state, host);
  startScrub(state, host);
  findOtherMaster(state, host);
  if (rules.mustRegister(state)) {
    register(state, host);
  } else if (state.session !== NO_SESSION) {
    sendHeartbeat(rules, state, host);
  }
}
