/**
 * Checks the BarkFS safety properties after each event. The observer sees every node's state and disk, and keeps a
 * ledger of what was written and acknowledged. It uses counters in the node states to skip unnecessary checks.
 *
 * Messages are collected while a handler runs and checked after it returns, when the state is consistent again.
 */
import type { BarkfsMessage, BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import type { Fault, Micros, NodeId } from '@barksim/authoring';
import type { Observer, Reporter, WorldView } from '@barksim/authoring/protocols';
import { checkUnsuccessfulRead } from './corrupt-read-checks.ts';
import { checkReplicasAgree, checkDurability } from './durability-checks.ts';
import { checkGarbage } from './garbage-checks.ts';
import { checkHistory } from './history-checks.ts';
import { checkFinalMetadata, checkMaster } from './master-checks.ts';
import { checkMessage } from './message-checks.ts';
import { checkFinalNamespace } from './namespace-checks.ts';
import type { ObserverContext, ObserverState, SentMessage } from './observer-context.ts';
import { newObserverState } from './observer-context.ts';
import { checkRest } from './rest-checks.ts';
import { checkConduct } from './server-conduct-checks.ts';
import { checkServer, onServerAbort, onServerBoot } from './server-checks.ts';
import { checkPrompt, checkReplacementEnds } from './success-checks.ts';

/** Describes a run's faults, which determine the guarantees that can be checked. */
export interface PlannedFaults {
  readonly faults: readonly Fault[];
  /** When the last fault ends, or null if some nodes stay faulty. */
  readonly quietFromMicros: Micros | null;
  /** Whether clients may cancel operations. Default: false. */
  readonly cancelsOperations?: boolean;
  /** Whether operations that start after the last fault must succeed. Default: false. */
  readonly expectsSuccess?: boolean;
  /** If set, every operation must be served within this time, even during the faults. */
  readonly operationBoundMicros?: Micros | undefined;
}

export function barkfsObserver(
  view: WorldView,
  report: Reporter,
  options: BarkfsOptions,
  { faults, quietFromMicros, cancelsOperations = false, expectsSuccess = false, operationBoundMicros }: PlannedFaults,
): Observer {
  const context: ObserverContext = {
    view,
    report,
    options,
    quietFromMicros,
    hasBoundedDrift: faults.every(
      (fault) => fault.kind !== 'clock-drift' || Math.abs(fault.driftPpm) <= options.maxDriftPpm,
    ),
    cancelsOperations,
    expectsSuccess,
    operationBoundMicros,
    state: newObserverState(),
  };
  const firstServer = options.masters.length;
  const firstClient = firstServer + options.chunkServers.length;
  let sent: SentMessage[] = [];
  return {
    onSend(from, to, message: BarkfsMessage) {
      if (from >= firstClient || (from < firstServer && to < firstServer)) return;
      sent.push({ from, to, message });
    },
    afterEvent(node) {
      if (node >= firstClient) checkHistory(context);
      else if (node >= firstServer) checkServerEvent(context, node, sent);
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
      for (const record of view.history.operations) {
        if (record.outcome !== 'open') continue;
        if (record.operation.f === 'read') checkUnsuccessfulRead(context, record);
        checkReplacementEnds(context, record);
        checkPrompt(context, record);
      }
      checkFinalMetadata(context);
      checkFinalNamespace(context);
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

function checkServerEvent(context: ObserverContext, server: NodeId, sent: readonly SentMessage[]): void {
  // A disk sync can complete while its server is down.
  if (context.view.isUp(server)) checkConduct(context, server, sent);
  checkServer(context, server);
}
