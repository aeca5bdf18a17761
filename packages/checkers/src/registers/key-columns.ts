/**
 * The operations of a history grouped by key, in typed arrays. Nothing is allocated per key or operation. Values are
 * numbered.
 */
import { byInvocation, type Operation } from '../history/operation.ts';
import type { Specification } from '../models/specification.ts';

export const READ = 0;
export const WRITE = 1;
/** A read that returned the initial value. */
const READ_INITIAL = 2;
/** A pending read. */
export const IGNORED = 3;

/** Integers from here on are stored unchanged. Other values get numbers below. */
const MIN_INTEGER = -(2 ** 30);

export class KeyColumns {
  /** The operations of key `k` are at `starts[k]` to `starts[k + 1] - 1` in the columns. */
  readonly starts: Int32Array;
  readonly invoked: Float64Array;
  readonly returned: Float64Array;
  readonly kind: Uint8Array;
  readonly value: Int32Array;
  readonly #operations: readonly Operation[];
  /** Index in the history. */
  readonly #index: Int32Array;
  readonly #initial: unknown;
  readonly #readName: string;
  readonly #writeName: string;
  readonly #valueNumbers = new Map<unknown, number>();
  /** By key: whether it has only reads, and writes of other values than the initial one. Values are plain. */
  readonly #hasColumns: boolean[] = [];

  constructor(operations: readonly Operation[], { initial, functions }: Specification) {
    const count = operations.length;
    this.#operations = operations;
    this.#initial = initial;
    this.#readName = functions[0]!;
    this.#writeName = functions[1]!;
    const keyOf = new Int32Array(count);
    const counts = this.#numberKeys(keyOf);
    this.starts = new Int32Array(counts.length + 1);
    for (let key = 0; key < counts.length; key += 1) this.starts[key + 1] = this.starts[key]! + counts[key]!;
    const cursor = this.starts.slice();
    this.#index = new Int32Array(count);
    this.invoked = new Float64Array(count);
    this.returned = new Float64Array(count);
    this.kind = new Uint8Array(count);
    this.value = new Int32Array(count);
    for (let index = 0; index < count; index += 1) {
      const key = keyOf[index]!;
      const at = cursor[key]!;
      cursor[key] = at + 1;
      this.#index[at] = index;
      this.#fill(at, operations[index]!, key);
    }
  }

  get keyCount(): number {
    return this.#hasColumns.length;
  }

  /** Whether the columns describe the key completely. */
  hasColumns(key: number): boolean {
    return this.#hasColumns[key]!;
  }

  /** Sorted by invocation. */
  operationsOf(key: number): Operation[] {
    const operations: Operation[] = [];
    for (let at = this.starts[key]!; at < this.starts[key + 1]!; at += 1)
      operations.push(this.#operations[this.#index[at]!]!);
    return operations.sort(byInvocation);
  }

  /** Numbers the keys in order of their first operation. Returns the number of operations of each. */
  #numberKeys(keyOf: Int32Array): number[] {
    const operations = this.#operations;
    const numbers = new Map<Operation['key'], number>();
    const counts: number[] = [];
    for (let index = 0; index < operations.length; index += 1) {
      const { key } = operations[index]!;
      let number = numbers.get(key);
      if (number === undefined) {
        number = counts.length;
        numbers.set(key, number);
        counts.push(0);
        this.#hasColumns.push(true);
      }
      counts[number]! += 1;
      keyOf[index] = number;
    }
    return counts;
  }

  #fill(at: number, operation: Operation, key: number): void {
    const { f, invokedOrder, returnedOrder } = operation;
    this.invoked[at] = invokedOrder;
    this.returned[at] = returnedOrder;
    const isRead = f === this.#readName;
    if (isRead && returnedOrder === Infinity) {
      this.kind[at] = IGNORED;
      return;
    }
    const value = (isRead ? operation.result : operation.value) ?? null;
    const isInitial = value === this.#initial;
    const isStructured = typeof value === 'object' && value !== null;
    if (isStructured || (!isRead && (isInitial || f !== this.#writeName))) this.#hasColumns[key] = false;
    this.kind[at] = !isRead ? WRITE : isInitial ? READ_INITIAL : READ;
    const isInteger = typeof value === 'number' && (value | 0) === value && value >= MIN_INTEGER;
    this.value[at] = isInteger ? value : this.#numberOf(value);
  }

  #numberOf(value: unknown): number {
    const known = this.#valueNumbers.get(value);
    if (known !== undefined) return known;
    const number = MIN_INTEGER - 1 - this.#valueNumbers.size;
    this.#valueNumbers.set(value, number);
    return number;
  }
}
