/**
 * Checks that client operations are linearizable. The check is incremental and uses bounded memory.
 *
 * The log order is usually a valid linearization. It proves an operation correct if:
 * - the reply matches the reference store's result at the operation's log index, and
 * - every operation that completed before this one started has a lower index.
 *
 * `write-history.ts` handles reads that bypass the log. If the log order doesn't explain a result, the checker searches
 * for another ordering of the operations since the last cut (the point where older history was discarded).
 */
import type { NodeId } from '@barksim/authoring';
import {
  checkPrefixes,
  contradictionOf,
  keyValue,
  type Operation,
  type OperationRecord,
  type Reporter,
  type WorldView,
} from '@barksim/authoring/protocols';
import type { KeyValueCommand } from '@barksim/barkfs-nodes/raft';
import type { RaftRun } from '../observed/raft-event.ts';
import { LINEARIZABLE, READ_FRESHNESS } from '../property-names.ts';
import { copyEffect, effectOf, type LastEffect, type ReferenceStore } from '../reference/reference-store.ts';
import { indexOfRead, removeWritesBefore, type KeyWrites } from '../reference/write-history.ts';

/** To bound memory, the recorded operations are discarded each time this many have finished. */
const OPERATIONS_PER_CUT = 256;

/** Step limit for a linearization search. Beyond it, the verdict is `unknown`. */
const MAX_SEARCH_STEPS = 1_000_000;

export function newOperationMemory() {
  return {
    invokedCount: 0,
    endedCount: 0,
    /** Number of operations in `history.ended` that have been checked. */
    checkedCount: 0,
    /** Highest log index of a completed operation. */
    highestCompleted: 0,
    /** The value of `highestCompleted` when each client's current operation started, indexed by client number. */
    floors: [] as number[],
    /** For each client, the highest log index that any node had applied when its current operation started. */
    committed: [] as number[],
    /** The event in which each client's current operation started. */
    startedAtEvent: [] as number[],
    /** Each key's value and each client's last executed operation, as of when the history was last discarded. */
    valuesAtCut: [] as (number | null)[],
    effectsAtCut: [] as LastEffect[],
    /** Operations from the discarded history whose outcome is unknown. They may still take effect. */
    pending: [] as NumberedOperation[],
    /** Values of writes that were reported as failed. */
    failedValues: [] as number[],
  };
}

/** Updates the checks after a client event, which may have started this client's next operation or ended others. */
export function checkOperations(run: RaftRun, client: NodeId, store: ReferenceStore): void {
  const { clusterSize, view } = run;
  const { history } = view;
  const memory = run.memory.operations;
  if (history.endedCount !== memory.endedCount) {
    memory.endedCount = history.endedCount;
    checkEnded(run, store);
  }
  if (history.invokedCount !== memory.invokedCount) {
    memory.invokedCount = history.invokedCount;
    const number = client - clusterSize;
    while (memory.floors.length <= number) {
      memory.floors.push(0);
      memory.committed.push(0);
      memory.startedAtEvent.push(0);
    }
    memory.floors[number] = memory.highestCompleted;
    memory.committed[number] = store.lastApplied;
    memory.startedAtEvent[number] = view.eventCount;
  }
}

/** Returns the last index that any node had applied when the client's current operation started. */
export function committedAtStart({ clusterSize, memory }: RaftRun, client: NodeId): number {
  return memory.operations.committed[client - clusterSize] ?? 0;
}

/** Returns the event in which the client's current operation started. */
export function startEventOf({ clusterSize, memory }: RaftRun, client: NodeId): number {
  return memory.operations.startedAtEvent[client - clusterSize] ?? 0;
}

function checkEnded(run: RaftRun, store: ReferenceStore): void {
  const memory = run.memory.operations;
  const { ended } = run.view.history;
  for (; memory.checkedCount < ended.length; memory.checkedCount += 1) {
    const record = ended[memory.checkedCount]!;
    if (record.outcome === 'ok' && !isProven(run, record, store)) checkUnproven(run, record, store);
    else if (record.outcome === 'failed') recordFailure(run, record);
  }
  if (ended.length >= OPERATIONS_PER_CUT) cut(run, store);
}

/** Searches for a linearization when log order doesn't explain a result. Also checks a read for staleness. */
function checkUnproven(run: RaftRun, record: OperationRecord, store: ReferenceStore): void {
  search(run);
  const command: KeyValueCommand = record.operation;
  if (command.f === 'get') checkFreshness(run, record, store.writes[command.key]);
}

function checkFreshness({ view, report }: RaftRun, record: OperationRecord, writes: KeyWrites | undefined): void {
  if (writes === undefined) return;
  const { values } = writes;
  const seen = record.result === null ? -1 : values.lastIndexOf(record.result);
  if (seen < 0 && record.result !== null) return;
  const { key }: KeyValueCommand = record.operation;
  for (const write of view.history.ended) {
    const { outcome, operation, result, returnedOrder, client } = write;
    if (outcome !== 'ok' || operation.f === 'get' || operation.key !== key || result === false) continue;
    if (returnedOrder >= record.invokedOrder || values.lastIndexOf(operation.value) <= seen) continue;
    report.violation(
      READ_FRESHNESS,
      `a read of key ${key} returns ${operation.value} or a later value, because ${view.nameOf(client)}'s ` +
        'write completed before the read started',
      `${view.nameOf(record.client)} read ${record.result ?? 'no value'}`,
      [record.client, client],
      { evidence: write.returnedEventIndex },
    );
    return;
  }
}

function recordFailure({ memory }: RaftRun, record: OperationRecord): void {
  const command: KeyValueCommand = record.operation;
  if (command.f !== 'get') memory.operations.failedValues.push(command.value);
}

/** Reports a read that saw a failed write. Values are unique, so no other write can explain the result. */
function reportPhantom({ view, report }: RaftRun, record: OperationRecord): void {
  report.violation(
    LINEARIZABLE,
    `no read returns ${record.result}, because its write was reported as failed`,
    `${view.nameOf(record.client)} read it`,
    [record.client],
  );
}

/** Whether the log order explains the operation's result. */
function isProven(run: RaftRun, record: OperationRecord, store: ReferenceStore): boolean {
  const { clusterSize, memory } = run;
  const command: KeyValueCommand = record.operation;
  const number = record.client - clusterSize;
  const effect = effectOf(store, number);
  if (command.f === 'get' && memory.operations.failedValues.includes(record.result)) reportPhantom(run, record);
  if (effect.session !== command.session || effect.sequence !== command.sequence) {
    return command.f === 'get' && isReadProven(run, command.key, record.result, number, store);
  }
  if (effect.index <= memory.operations.floors[number]! || effect.result !== record.result) return false;
  if (effect.index > memory.operations.highestCompleted) memory.operations.highestCompleted = effect.index;
  return true;
}

/** Whether the write history explains the result of a read that bypassed the log. */
function isReadProven(run: RaftRun, key: number, value: number | null, client: number, store: ReferenceStore): boolean {
  const { memory } = run;
  const index = indexOfRead(store.writes, key, value, memory.operations.floors[client]!);
  if (index > memory.operations.highestCompleted) memory.operations.highestCompleted = index;
  return index >= 0;
}

/** Returns a lower bound for the log indices of in-progress and future operations. */
function lowestFloor({ clusterSize, memory, view }: RaftRun): number {
  const { floors, highestCompleted } = memory.operations;
  let lowest = highestCompleted;
  for (const { client, outcome } of view.history.operations) {
    if (outcome === 'open') lowest = Math.min(lowest, floors[client - clusterSize]!);
  }
  return lowest;
}

/** Discards the completed operations, all of which have been checked by now. */
function cut(run: RaftRun, store: ReferenceStore): void {
  const memory = run.memory.operations;
  const { history } = run.view;
  memory.effectsAtCut = store.effects.map(copyEffect);
  memory.valuesAtCut = store.values.slice();
  for (const record of history.ended) if (record.outcome === 'unknown') memory.pending.push(operationOf(record));
  memory.pending = memory.pending.filter((operation) => !isBeforeCut(run, operation));
  memory.checkedCount = 0;
  history.forgetEnded();
  removeWritesBefore(store.writes, lowestFloor(run));
}

/** Searches for a linearization of the recent operations. Older ones are replaced by one write per key. */
function search(run: RaftRun): void {
  const { view, report } = run;
  const memory = run.memory.operations;
  const operations: NumberedOperation[] = [];
  for (const [key, value] of memory.valuesAtCut.entries())
    if (value !== null) operations.push(putBeforeCut(key, value));
  operations.push(...memory.pending);
  for (const record of view.history.operations) {
    if (record.outcome === 'failed') continue;
    const operation = operationOf(record);
    if (!isBeforeCut(run, operation)) operations.push(operation);
  }
  checkLinearizable(operations, view, report);
}

/** Whether the operation either took effect before the history was last discarded, or can no longer take effect. */
function isBeforeCut({ clusterSize, memory }: RaftRun, operation: NumberedOperation): boolean {
  const effect = memory.operations.effectsAtCut[operation.client - clusterSize];
  if (effect === undefined || operation.session > effect.session) return false;
  return operation.session < effect.session || operation.sequence <= effect.sequence;
}

/** Searches for a linearization and reports a violation if none exists. */
export function checkLinearizable(operations: NumberedOperation[], { history }: WorldView, report: Reporter): void {
  const verdict = checkPrefixes(operations, keyValue(), { maxSteps: MAX_SEARCH_STEPS });
  if (verdict.verdict === 'unknown') report.inconclusive(LINEARIZABLE, verdict.reason);
  if (verdict.verdict !== 'violation') return;
  const clients = verdict.witness.map(({ client }) => client as NodeId).filter((client) => client >= 0);
  report.violation(
    LINEARIZABLE,
    `the operations on key ${verdict.key} are linearizable`,
    verdict.explanation,
    [...new Set(clients)],
    contradictionOf(history, verdict.blocked, verdict.witness),
  );
}

export function operationOf(record: OperationRecord): NumberedOperation {
  const { id, client, operation, invokedOrder, outcome, result, returnedOrder } = record;
  const command: KeyValueCommand = operation;
  // V8 is slow at adding fields to a spread object.
  const end = outcome === 'ok' ? returnedOrder : Infinity;
  return Object.assign({ id, client, result, invokedOrder, returnedOrder: end }, command);
}

type NumberedOperation = Operation & {
  readonly key: string | number;
  readonly client: NodeId;
  readonly session: number;
  readonly sequence: number;
};

/** Returns a synthetic write that sets a key to the value it had when the history was last discarded. */
function putBeforeCut(key: number, value: number): NumberedOperation {
  return { id: 0, client: -1, session: 0, sequence: 0, f: 'put', key, value, invokedOrder: 0, returnedOrder: 0 };
}
