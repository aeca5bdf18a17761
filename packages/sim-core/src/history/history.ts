/** The history of a run: the operations that clients recorded, for the history checkers. */
import type { NodeId, OperationId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { EventPosition } from '../trace/trace-line.ts';

/** How an operation ended. `unknown` means that it may have taken effect, or may still do so. */
export type Outcome = 'open' | 'ok' | 'failed' | 'unknown';

/** A client operation. */
export interface OperationRecord {
  readonly id: OperationId;
  readonly client: NodeId;
  readonly operation: any;
  readonly invokedAtMicros: Micros;
  /** The invocation's one-based position among all invocations and returns. Breaks ties at the same virtual time. */
  readonly invokedOrder: number;
  /** `open` until the operation ends. Becomes `unknown` if the client crashes first. */
  outcome: Outcome;
  result: any;
  returnedAtMicros: Micros;
  /** Index of the event in which the operation ended. A check can report its violation there. */
  returnedEventIndex: number;
  /** The return's position in the same sequence as `invokedOrder`, or 0 if the outcome is `open` or `unknown`. */
  returnedOrder: number;
}

/** The operations that clients have recorded. */
export interface History {
  /** The operations in invocation order, excluding any that `forgetEnded` removed. */
  readonly operations: readonly OperationRecord[];
  /** Number of operations that have ended since the start of the run. */
  readonly endedCount: number;
  readonly invokedCount: number;
  /** The operations that ended since the last `forgetEnded` call, in completion order. */
  readonly ended: readonly OperationRecord[];
  /** Removes all ended operations. Incremental checkers call this to limit memory use. */
  forgetEnded(): void;
}

/** How a history check sees operations. A campaign uses this to tell whether the check had anything to go on. */
export interface HistoryUse {
  /** The groups that only make requests, so that their restarts can't lose data. */
  readonly clientGroups: readonly string[];
  /** Returns the kind that an operation is counted as. */
  kindOf(operation: any): string;
  /** Returns the data that each checked operation touches. */
  listAccesses(records: readonly OperationRecord[]): readonly DataAccess[];
}

/** The items, such as keys or list elements, that an operation touches. Equal items have equal strings. */
export interface DataAccess {
  readonly record: OperationRecord;
  readonly written: readonly string[];
  /** The items that can only have given this result because something wrote them. */
  readonly read: readonly string[];
  /** Whether the write erases every trace of earlier ones, as a `put` does and an `append` doesn't. */
  readonly isBlind: boolean;
}

export class SimHistory implements History {
  operations: OperationRecord[] = [];
  ended: OperationRecord[] = [];
  endedCount = 0;
  invokedCount = 0;
  #order = 0;
  /** Open operations, oldest first. There are so few that searching an array beats a map. */
  #open: OperationRecord[] = [];
  readonly #position: () => EventPosition;

  /** `position` returns the current event. */
  constructor(position: () => EventPosition) {
    this.#position = position;
  }

  invoke(client: NodeId, operation: unknown): OperationId {
    const id = ++this.invokedCount;
    const record: OperationRecord = {
      id,
      client,
      operation,
      invokedAtMicros: this.#position().atMicros,
      invokedOrder: ++this.#order,
      outcome: 'open',
      result: undefined,
      returnedAtMicros: 0,
      returnedEventIndex: 0,
      returnedOrder: 0,
    };
    this.operations.push(record);
    this.#open.push(record);
    return id;
  }

  /** Records an operation's outcome. Throws RangeError if it already ended or belongs to another client. */
  end(client: NodeId, id: OperationId, outcome: Outcome, result: unknown): void {
    const at = this.#open.findIndex((open) => open.id === id);
    const record = this.#open[at];
    if (record === undefined || record.client !== client) {
      throw new RangeError(`operation ${id} is not pending for this client; an operation can only be ended once`);
    }
    // Faster than `splice`, which creates an array.
    for (let next = at + 1; next < this.#open.length; next += 1) this.#open[next - 1] = this.#open[next]!;
    this.#open.pop();
    record.outcome = outcome;
    record.result = result;
    const { eventIndex, atMicros } = this.#position();
    record.returnedAtMicros = atMicros;
    record.returnedEventIndex = eventIndex;
    record.returnedOrder = outcome === 'unknown' ? 0 : ++this.#order;
    this.ended.push(record);
    this.endedCount += 1;
  }

  isOpen(id: OperationId): boolean {
    return this.#open.some((open) => open.id === id);
  }

  /** Ends the open operations of a crashed client. Their outcome is unknown. */
  abandon(client: NodeId): void {
    for (const record of this.#open.filter((open) => open.client === client)) {
      this.end(client, record.id, 'unknown', 'client crashed');
    }
  }

  forgetEnded(): void {
    this.ended.length = 0;
    this.operations = this.operations.filter((record) => record.outcome === 'open');
  }

  save() {
    const { operations, ended, endedCount, invokedCount } = this;
    return { operations, ended, endedCount, invokedCount, order: this.#order };
  }

  load({ order, ...fields }: ReturnType<SimHistory['save']>): void {
    Object.assign(this, fields);
    this.#open = this.operations.filter((record) => record.outcome === 'open');
    this.#order = order;
  }
}
