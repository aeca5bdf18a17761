/**
 * Lists the checks that run on rare events. To add a property, declare its name in `property-names.ts`, write a
 * function that takes a `RaftEvent`, and add the function to one of these lists.
 *
 * `extension-observer.ts` runs these lists. It calls stateful checks and hot-path checks directly.
 */
import type { RaftMessage } from '@barksim/barkfs-nodes/raft';
import { checkChangeRequest } from './membership/change-request-checks.ts';
import { checkCompactedOnDisk, checkSnapshotBeforeCompaction } from './log/compaction-checks.ts';
import { checkSilenceBeforeElection } from './elections/election-timer-checks.ts';
import { checkNoOtherLease } from './clients/lease-checks.ts';
import type { RaftEvent } from './observed/raft-event.ts';
import { checkEntriesAfterSnapshot, checkNextChunk } from './log/snapshot-transfer-checks.ts';
import {
  checkLeaderStartsNoElection,
  checkTargetStartsElection,
  checkTransferStarts,
} from './elections/transfer-checks.ts';

type Check = (event: RaftEvent) => void;

/** Checks to run after a node compacts its log or installs a snapshot. */
export const COMPACTION_CHECKS: readonly Check[] = [checkCompactedOnDisk, checkSnapshotBeforeCompaction];

/** Checks to run after a node's term, vote, role or leader changes. */
export const ROLE_CHANGE_CHECKS: readonly Check[] = [checkSilenceBeforeElection, checkLeaderStartsNoElection];

/** Checks to run after a node becomes leader. */
export const NEW_LEADER_CHECKS: readonly Check[] = [checkNoOtherLease];

type RareType = Exclude<RaftMessage['type'], 'append-entries' | 'append-reply' | 'client-request'>;

type MessageCheck<Type extends RaftMessage['type']> = (
  event: RaftEvent,
  message: Extract<RaftMessage, { readonly type: Type }>,
) => void;

/** Checks to run after a node handles a message, by message type. */
const MESSAGE_CHECKS: { readonly [Type in RareType]?: readonly MessageCheck<Type>[] } = {
  'change-request': [checkChangeRequest],
  'snapshot-chunk-reply': [checkNextChunk],
  'snapshot-reply': [checkEntriesAfterSnapshot],
  'timeout-now': [checkTargetStartsElection],
  'transfer-leadership': [checkTransferStarts],
};

export function runChecks(checks: readonly Check[], event: RaftEvent): void {
  for (const check of checks) check(event);
}

export function runMessageChecks(event: RaftEvent, message: RaftMessage): void {
  const { type } = message;
  // Skip the slow table lookup for the types that make up nearly all traffic.
  if (type === 'append-entries' || type === 'append-reply' || type === 'client-request') return;
  const checks = MESSAGE_CHECKS[type] as readonly MessageCheck<RaftMessage['type']>[] | undefined;
  if (checks !== undefined) for (const check of checks) check(event, message);
}
