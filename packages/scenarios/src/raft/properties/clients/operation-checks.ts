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
import { LINEARIZABLE, READ_FRESHNESS } from '../property-names.ts';
import type { LastEffect, ReferenceStore } from '../reference/reference-store.ts';
import { copyEffect, effectOf } from '../reference/reference-store.ts';
import type { KeyWrites } from '../reference/write-history.ts';
import { indexOfRead, removeWritesBefore } from '../reference/write-history.ts';

/** To bound memory, the recorded operations are discarded each time this many have finished. */
const OPERATIONS_PER_CUT = 256;

/** Step limit for a linearization search. Beyond it, the verdict is `unknown`. */
const MAX_SEARCH_STEPS = 1_000_000;

interface OperationMemory {
  invokedCount: number;
  endedCount: number;
  /** Number of operations in `history.ended` that have been checked. */
  checkedCount: number;
  /** Highest log index of a completed operation. */
  highestCompleted: number;
  /** The value of `highestCompleted` when each client's current operation started, indexed by client number. */
  floors: number[];
  /** For each client, the highest log index that any node had applied when its current operation started. */
  committed: number[];
  /** The event in which each client's current operation started. */
  startedAtEvent: number[];
  /** Each key's value and each client's last executed operation, as of when the history was last discarded. */
  valuesAtCut: (number | null)[];
  effectsAtCut: LastEffect[];
  /** Operations from the discarded history whose outcome is unknown. They may still take effect. */
  pending: NumberedOperation[];
  /** Values of writes that were reported as failed. */
  failedValues: number[];
}

function newMemory(): OperationMemory {
  return {
    invokedCount: 0,
    endedCount: 0,
    checkedCount: 0,
    highestCompleted: 0,
    floors: [],
    committed: [],
    startedAtEvent: [],
    valuesAtCut: [],
    effectsAtCut: [],
    pending: [],
    failedValues: [],
  };
}

export class OperationChecks {
  memory: OperationMemory = newMemory();
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #firstClient: NodeId;

  constructor(view: WorldView, report: Reporter, firstClient: NodeId) {
    this.#view = view;
    this.#report = report;
    this.#firstClient = firstClient;
  }

  /** Updates the checks after a client event, which may have started this client's next operation or ended others. */
  afterEvent(client: NodeId, store: ReferenceStore): void {
    const { history } = this.#view;
    const memory = this.memory;
    if (history.endedCount !== memory.endedCount) {
      memory.endedCount = history.endedCount;
      this.#onEnded(store);
    }
    if (history.invokedCount !== memory.invokedCount) {
      memory.invokedCount = history.invokedCount;
      const number = client - this.#firstClient;
      while (memory.floors.length <= number) {
        memory.floors.push(0);
        memory.committed.push(0);
        memory.startedAtEvent.push(0);
      }
      memory.floors[number] = memory.highestCompleted;
      memory.committed[number] = store.lastApplied;
      memory.startedAtEvent[number] = this.#view.eventCount;
    }
  }

  /** Returns the last index that any node had applied when the client's current operation started. */
  committedAtStart(client: NodeId): number {
    return this.memory.committed[client - this.#firstClient] ?? 0;
  }

  /** Returns the event in which the client's current operation started. */
  startEventOf(client: NodeId): number {
    return this.memory.startedAtEvent[client - this.#firstClient] ?? 0;
  }

  #onEnded(store: ReferenceStore): void {
    const memory = this.memory;
    const { ended } = this.#view.history;
    for (; memory.checkedCount < ended.length; memory.checkedCount += 1) {
      const record = ended[memory.checkedCount]!;
      if (record.outcome === 'ok' && !this.#isProven(record, store)) this.#onUnproven(record, store);
      else if (record.outcome === 'failed') this.#onFailed(record);
    }
    if (ended.length >= OPERATIONS_PER_CUT) this.#cut(store);
  }

  /** Searches for a linearization when log order doesn't explain a result. Also checks a read for staleness. */
  #onUnproven(record: OperationRecord, store: ReferenceStore): void {
    this.#search();
    const command: KeyValueCommand = record.operation;
    if (command.f === 'get') this.#checkFreshness(record, store.writes[command.key]);
  }

  #checkFreshness(record: OperationRecord, writes: KeyWrites | undefined): void {
    if (writes === undefined) return;
    const { values } = writes;
    const seen = record.result === null ? -1 : values.lastIndexOf(record.result);
    if (seen < 0 && record.result !== null) return;
    const { key }: KeyValueCommand = record.operation;
    for (const write of this.#view.history.ended) {
      const { outcome, operation, result, returnedOrder, client } = write;
      if (outcome !== 'ok' || operation.f === 'get' || operation.key !== key || result === false) continue;
      if (returnedOrder >= record.invokedOrder || values.lastIndexOf(operation.value) <= seen) continue;
      this.#report.violation(
        READ_FRESHNESS,
        `a read of key ${key} returns ${operation.value} or a later value, because ${this.#view.nameOf(client)}'s ` +
          'write completed before the read started',
        `${this.#view.nameOf(record.client)} read ${record.result ?? 'no value'}`,
        [record.client, client],
        { evidence: write.returnedEventIndex },
      );
      return;
    }
  }

  #onFailed(record: OperationRecord): void {
    const command: KeyValueCommand = record.operation;
    if (command.f !== 'get') this.memory.failedValues.push(command.value);
  }

  /** Reports a read that saw a failed write. Values are unique, so no other write can explain the result. */
  #reportPhantom(record: OperationRecord): void {
    this.#report.violation(
      LINEARIZABLE,
      `no read returns ${record.result}, because its write was reported as failed`,
      `${this.#view.nameOf(record.client)} read it`,
      [record.client],
    );
  }

  /** Whether the log order explains the operation's result. */
  #isProven(record: OperationRecord, store: ReferenceStore): boolean {
    const command: KeyValueCommand = record.operation;
    const number = record.client - this.#firstClient;
    const effect = effectOf(store, number);
    if (command.f === 'get' && this.memory.failedValues.includes(record.result)) this.#reportPhantom(record);
    if (effect.session !== command.session || effect.sequence !== command.sequence) {
      return command.f === 'get' && this.#isReadProven(command.key, record.result, number, store);
    }
    if (effect.index <= this.memory.floors[number]! || effect.result !== record.result) return false;
    if (effect.index > this.memory.highestCompleted) this.memory.highestCompleted = effect.index;
    return true;
  }

  /** Whether the write history explains the result of a read that bypassed the log. */
  #isReadProven(key: number, value: number | null, client: number, store: ReferenceStore): boolean {
    const index = indexOfRead(store.writes, key, value, this.memory.floors[client]!);
    if (index > this.memory.highestCompleted) this.memory.highestCompleted = index;
    return index >= 0;
  }

  /** Returns a lower bound for the log indices of in-progress and future operations. */
  #lowestFloor(): number {
    const { floors, highestCompleted } = this.memory;
    let lowest = highestCompleted;
    for (const { client, outcome } of this.#view.history.operations) {
      if (outcome === 'open') lowest = Math.min(lowest, floors[client - this.#firstClient]!);
    }
    return lowest;
  }

  /** Discards the completed operations, all of which have been checked by now. */
  #cut(store: ReferenceStore): void {
    const memory = this.memory;
    const { history } = this.#view;
    memory.effectsAtCut = store.effects.map(copyEffect);
    memory.valuesAtCut = store.values.slice();
    for (const record of history.ended) if (record.outcome === 'unknown') memory.pending.push(operationOf(record));
    memory.pending = memory.pending.filter((operation) => !this.#isBeforeCut(operation));
    memory.checkedCount = 0;
    history.forgetEnded();
    removeWritesBefore(store.writes, this.#lowestFloor());
  }

  /** Searches for a linearization of the recent operations. One synthetic write per key stands in for older ones. */
  #search(): void {
    const memory = this.memory;
    const operations: NumberedOperation[] = [];
    for (const [key, value] of memory.valuesAtCut.entries())
      if (value !== null) operations.push(putBeforeCut(key, value));
    operations.push(...memory.pending);
    for (const record of this.#view.history.operations) {
      if (record.outcome === 'failed') continue;
      const operation = operationOf(record);
      if (!this.#isBeforeCut(operation)) operations.push(operation);
    }
    checkLinearizable(operations, this.#view, this.#report);
  }

  /** Whether the operation either took effect before the history was last discarded, or can no longer take effect. */
  #isBeforeCut(operation: NumberedOperation): boolean {
    const effect = this.memory.effectsAtCut[operation.client - this.#firstClient];
    if (effect === undefined || operation.session > effect.session) return false;
    return operation.session < effect.session || operation.sequence <= effect.sequence;
  }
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
