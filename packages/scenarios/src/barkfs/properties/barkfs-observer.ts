/**
 * Checks the safety properties of BarkFS after each event. It sees the states and disks of all nodes, and keeps a
 * ledger of what was written and acknowledged. Counters in the node states show whether there is anything to check.
 *
 * Messages are collected while a handler runs, and checked after it, when the states are consistent.
 */
import type { BarkfsMessage, BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import type { Fault, Micros, NodeId } from '@barksim/authoring';
import { findFaultDefinition, targetsOf } from '@barksim/authoring/faults';
import type { Observer, Reporter, WorldView } from '@barksim/authoring/observers';
import { checkReplicasAgree, checkDurability } from './durability-checks.ts';
import { checkGarbage } from './garbage-checks.ts';
import { checkHistory } from './history-checks.ts';
import { checkFinalMetadata, checkMaster } from './master-checks.ts';
import { checkMessage } from './message-checks.ts';
import type { ObserverContext, ObserverState } from './observer-context.ts';
import { newObserverState } from './observer-context.ts';
import { checkRest } from './rest-checks.ts';
import { checkServer, onServerAbort, onServerBoot } from './server-checks.ts';

interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: BarkfsMessage;
}

/** Types of the messages that `checkMessage` checks. */
const CHECKED_TYPES: ReadonlySet<BarkfsMessage['type']> = new Set<BarkfsMessage['type']>([
  'chunk-found',
  'grant-lease',
  'clone-chunk',
  'read-reply',
  'chunk-copy',
  'chunk-cloned',
  'mutation-reply',
  'registered',
  'heartbeat-reply',
  'unknown-session',
]);

/** The part of a plan that the properties need. */
export interface PlannedFaults {
  readonly faults: readonly Fault[];
  /** When the last fault ends, or null if some nodes stay faulty. */
  readonly quietFromMicros: Micros | null;
}

export function barkfsObserver(
  view: WorldView,
  report: Reporter,
  options: BarkfsOptions,
  { faults, quietFromMicros }: PlannedFaults,
): Observer {
  const damaged = new Set(faults.filter(mayCorruptReplicas).flatMap(targetsOf));
  // A target can be a role, which any server may have.
  const hasDiskFaults = (server: NodeId): boolean =>
    damaged.has(server) || [...damaged].some((target) => typeof target === 'string');
  const context: ObserverContext = {
    view,
    report,
    options,
    quietFromMicros,
    hasBoundedDrift: faults.every(
      (fault) => fault.kind !== 'clock-drift' || Math.abs(fault.driftPpm) <= options.maxDriftPpm,
    ),
    hasDiskFaults,
    state: newObserverState(),
  };
  const firstServer = options.masters.length;
  const firstClient = firstServer + options.chunkServers.length;
  let sent: SentMessage[] = [];
  return {
    onSend(from, to, message: BarkfsMessage) {
      if (CHECKED_TYPES.has(message.type)) sent.push({ from, to, message });
    },
    afterEvent(node) {
      if (node >= firstClient) checkHistory(context);
      else if (node >= firstServer) checkServer(context, node);
      else if (node >= 0) checkMaster(context, node);
      if (sent.length > 0) {
        for (const { from, to, message } of sent) checkMessage(context, from, to, message);
        sent = [];
      }
    },
    afterAbort(node) {
      if (node < firstServer) checkMaster(context, node);
      else if (node < firstClient) onServerAbort(context, node);
    },
    onBoot(node) {
      if (node < firstServer) context.state.appliedBy.delete(node);
      else if (node < firstClient) onServerBoot(context, node);
    },
    atTheEnd() {
      for (const handle of context.state.ledgers.keys()) {
        checkDurability(context, handle);
        checkReplicasAgree(context, handle);
      }
      checkFinalMetadata(context);
      checkGarbage(context);
      checkRest(context);
    },
    save: () => context.state,
    load(saved: ObserverState) {
      context.state = saved;
      sent = [];
    },
  };
}

/** A full disk may force a server to delete a file before its log says so. */
function mayCorruptReplicas(fault: Fault): boolean {
  const { kind } = fault;
  return (
    kind === 'read-errors' ||
    kind === 'misdirected-read' ||
    kind === 'disk-full' ||
    findFaultDefinition(kind)?.damagesDurable?.(fault) === true
  );
}
