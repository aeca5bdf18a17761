/**
 * Crashes, restarts, pauses and resumes nodes. Overlapping outages and pauses are counted: a node boots or resumes when
 * the last one ends.
 */
import { findLostWrites } from '../../disk/lost-writes.ts';
import type { Survivors } from '../../values/survivors.ts';
import { MILLISECOND, type Micros } from '../../values/time.ts';
import type { LostWritesFact, ProgramEndFact } from '../../trace/facts.ts';
import { RESTART } from '../../events/event-kind.ts';
import { ExitSignal, StopSignal, type ProgramEnd } from '../handlers/exit-signal.ts';
import type { SimNode } from './sim-node.ts';
import type { World } from '../world.ts';

/** The kind of crash. A `process` crash loses state and timers, and a `power` crash also the page cache. */
export type CrashLoss = 'process' | 'power';

/** The fields of a fault that cuts a node's power. */
export interface WithSurvivors {
  /** Which unsynced writes survive the power loss. Default: `nothing`. */
  readonly survives?: Survivors;
}

/** The fields of a fault that either kills a process or cuts its node's power. */
export interface WithLoss extends WithSurvivors {
  /**
   * With `process`, the node loses its memory and timers. With `power` (the default), it can also lose unsynced writes.
   */
  readonly loss?: CrashLoss;
}

/** During a deploy, the delay between the old process exiting and the new one starting. */
const SUCCESSOR_MICROS: Micros = 50 * MILLISECOND;

/** A crash-looping process backs off: its restart delay is the time since the faults ended, divided by this. */
const BACKOFF_DIVISOR = 4;

/** Begins an outage in which the node loses power. That affects unsynced writes even if the process is dead. */
export function losePower(node: SimNode, { survives = 'nothing' }: WithSurvivors, world: World): void {
  const endRecord = node.hasPower ? world.activity?.beginCrash(node, 'power', survives) : undefined;
  // For processes, the crash record already lists the affected files.
  const isTraced = world.tracer !== null && node.nodeKind.inspector.filesOf === undefined;
  const contents = isTraced ? node.disk.save() : undefined;
  node.disk.losePower(survives);
  endRecord?.();
  const writes = contents === undefined ? [] : findLostWrites(contents, node.disk.save());
  const listExternal = node.disk.external?.losePower(survives);
  if (world.tracer !== null) traceLostWrites(node, [...writes, ...(listExternal?.() ?? [])], world);
  node.powerOff();
  if (node.hasExited) {
    // The node boots when power returns, as if its program had still been running.
    node.hasExited = false;
    node.downCount -= 1;
  }
  stopProcess(node, world);
}

/** Begins an outage in which only the process dies. The disk keeps its cache, and a sync in progress continues. */
export function killProcess(node: SimNode, world: World): void {
  if (node.isUp) world.activity?.beginCrash(node, 'process')();
  traceLostWrites(node, [], world);
  endProcess(node, world);
}

/** Restarts a process as its operator would after a failed call, unless it is being restarted anyway. */
export function restartAfterError(node: SimNode, failedBoot: number, world: World): void {
  if (node.bootCount !== failedBoot || !(node.isUp || node.hasExited)) return;
  world.tracer?.within('note', { node: node.name, data: 'is restarted after its failed call' });
  if (node.hasExited) node.hasExited = false;
  else killProcess(node, world);
  endOutage(node, world);
}

function traceLostWrites(node: SimNode, writes: LostWritesFact['writes'], { tracer }: World): void {
  if (tracer === null) return;
  const history = node.isUp ? node.disk.external?.files.history : undefined;
  if (writes.length === 0 && history?.isInterrupted !== true) return;
  const lastCalls = history?.list() ?? [];
  const fact: LostWritesFact = { type: 'lost-writes', writes, ...(lastCalls.length > 0 && { lastCalls }) };
  tracer.within('lost-writes', { node: node.name, fact });
}

/** Shuts a node down permanently. Its connections are closed first, and then the machine goes silent. */
export function shutDown(node: SimNode, world: World): void {
  killProcess(node, world);
  node.powerOff();
  node.isLost = true;
}

function endProcess(node: SimNode, world: World): void {
  if (node.isUp) node.disk.killProcess();
  closeConnections(node, world);
  stopProcess(node, world);
}

function closeConnections({ isUp, nodeKind, state, host }: SimNode, world: World): void {
  if (!isUp || nodeKind.onProcessEnd === undefined || state === undefined) return;
  world.isInHandler = true;
  nodeKind.onProcessEnd(state, host);
  world.isInHandler = false;
}

/**
 * A power loss in a first boot closes the node's connections, as if its process had died a moment earlier. Otherwise
 * the test's setup, which expects no faults, would run into the dead connections that the other nodes still hold.
 */
export function beginOutage(node: SimNode, crash: WithLoss & { readonly fromBoot?: boolean }, world: World): void {
  if (crash.loss === 'process') return killProcess(node, world);
  if (crash.fromBoot === true) closeConnections(node, world);
  losePower(node, crash, world);
}

function stopProcess(node: SimNode, world: World): void {
  node.downCount += 1;
  if (node.downCount > 1) return;
  node.disposeProgram();
  node.handOver();
  node.timers.clear();
  node.awaitingSync.clear();
  node.parked = [];
  if (node.stalledUntilMicros !== 0) world.admission.dropStalledMessages(node);
  node.stalledUntilMicros = 0;
  node.refreshOpen();
  node.work.drain();
  node.stuckEvents = [];
  node.awaitsBoot = false;
  world.history.abandon(node.id);
}

/** Stops a program that exited or hit an uncaught disk error, and schedules a restart if its policy allows. */
export function endProgram(node: SimNode, world: World, reason: ProgramEnd): void {
  const isReplaced = node.replacement?.phase === 'stopping';
  // A server that shuts down cleanly after a disk error has still failed.
  const hasFailed = node.diskErrorBoot === node.bootCount && node.nodeKind.hasListened?.(node.state) === true;
  stopProgram(node, world, reason);
  if (reason instanceof StopSignal) return;
  const isExit = reason instanceof ExitSignal;
  const staysDown = isExit ? !node.restartsAfter(hasFailed ? 1 : reason.code) : world.faults.calls.willRestart(node);
  if (staysDown && !isReplaced) {
    node.hasExited = true;
    node.hasExitedCleanly = isExit && reason.code === 0 && !hasFailed;
    return;
  }
  const tie = world.streams.stream(`schedule/restart/${node.name}`).next() >>> 12;
  const usualDelay = isReplaced ? SUCCESSOR_MICROS : restartDelayOf(node, world);
  // A stop after a disk error is part of the fault, so it's over when the faults are.
  const leftMicros = world.quietFromMicros - world.nowMicros;
  const delay = !isExit && leftMicros >= 0 ? Math.min(usualDelay, Math.max(1, leftMicros)) : usualDelay;
  node.isRestarting = true;
  world.queue.push(world.nowMicros + delay, tie, RESTART, node.id, 0, 0, 0, undefined);
}

/** Begins an outage because the program has ended. The caller is responsible for the restart. */
export function stopProgram(node: SimNode, world: World, reason: ProgramEnd): void {
  if (reason instanceof StopSignal) return beginOutage(node, reason.crash, world);
  const isExit = reason instanceof ExitSignal;
  const fact: ProgramEndFact = isExit
    ? { type: 'exit', code: reason.code }
    : { type: 'disk-error', message: reason.message };
  world.tracer?.within('exit', { node: node.name, fact });
  world.results.tally.sometimes(isExit ? 'node/exited' : 'node/stopped-by-disk-error');
  if (isExit && reason.code === 0) endProcess(node, world);
  else killProcess(node, world);
}

/** Returns the restart delay. It grows while the run waits for an overdue recovery, since boots are expensive. */
function restartDelayOf({ disk, nodeKind }: SimNode, { overtime, nowMicros, quietFromMicros }: World): Micros {
  const backsOff = overtime.isPending && nodeKind.features.includes('signals');
  return Math.max(disk.restartMicros, backsOff ? Math.floor((nowMicros - quietFromMicros) / BACKOFF_DIVISOR) : 0);
}

/** Ends one of a node's overlapping outages. If it was the last, the node boots as soon as it isn't paused. */
export function endOutage(node: SimNode, world: World): void {
  node.downCount -= 1;
  if (node.downCount > 0) return;
  if (node.pauseCount > 0) node.awaitsBoot = true;
  else world.bootNode(node);
}

export function pauseNode(node: SimNode): void {
  node.pauseCount += 1;
  node.refreshOpen();
}

/** Ends one of a node's overlapping pauses. If it was the last, the node handles the events that piled up. */
export function resumeNode(node: SimNode, world: World): void {
  node.pauseCount -= 1;
  if (node.pauseCount > 0) return;
  node.refreshOpen();
  if (node.awaitsBoot) {
    node.awaitsBoot = false;
    world.bootNode(node);
  }
  const { parked } = node;
  node.parked = [];
  world.admission.deliverParked(node, parked);
}
