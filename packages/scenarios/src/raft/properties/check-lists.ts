/**
 * The checks of rare events. To add a property: write a function that takes a `RaftEvent`, add its name to
 * `property-names.ts`, and add the function to one of these lists.
 *
 * `extension-observer.ts` runs the lists. It calls the checks of frequent events, and the checks with a memory,
 * directly.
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

/** Run after a node has compacted its log, or has installed a snapshot. */
export const COMPACTION_CHECKS: readonly Check[] = [checkCompactedOnDisk, checkSnapshotBeforeCompaction];

/** Run after the term, vote, role or leader of a node has changed. */
export const ROLE_CHANGE_CHECKS: readonly Check[] = [checkSilenceBeforeElection, checkLeaderStartsNoElection];

/** Run after a node has become leader. */
export const NEW_LEADER_CHECKS: readonly Check[] = [checkNoOtherLease];

type RareType = Exclude<RaftMessage['type'], 'append-entries' | 'append-reply' | 'client-request'>;

type MessageCheck<Type extends RaftMessage['type']> = (
  event: RaftEvent,
  message: Extract<RaftMessage, { readonly type: Type }>,
) => void;

/** Run after a node has handled a message of the type. Only on tracked nodes: see `ExtensionObserver.onSend`. */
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
  // Nearly all messages have these types, and looking them up is slow.
  if (type === 'append-entries' || type === 'append-reply' || type === 'client-request') return;
  const checks = MESSAGE_CHECKS[type] as readonly MessageCheck<RaftMessage['type']>[] | undefined;
  if (checks !== undefined) for (const check of checks) check(event, message);
}
