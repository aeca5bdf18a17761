/**
 * The set of visited states, each stored as a row of integers and padded with -1. Rows are compared in full, so a hash
 * collision can never merge two states.
 */
const PAGE_BITS = 12;
const PAGE_ROWS = 1 << PAGE_BITS;

export class StateTable {
  readonly width: number;
  count = 0;
  /** Rows are stored in pages, so the table can grow without copying them. */
  readonly #pages: Int32Array[] = [];
  /**
   * An open-addressing hash table. Each slot holds two integers: the state number plus 1 (0 if empty), and the state's
   * hash. Comparing hashes first avoids most row reads, which tend to miss the CPU cache.
   */
  #slots = new Int32Array(PAGE_ROWS * 4);

  constructor(width: number) {
    this.width = width;
  }

  /** Returns the number of the state, or -1 if it is not in the table. */
  find(state: Int32Array): number {
    return this.#slots[this.#slotOf(state, hashOf(state))]! - 1;
  }

  /** Adds a state. Returns false if it was already present. */
  add(state: Int32Array): boolean {
    const hash = hashOf(state);
    const slot = this.#slotOf(state, hash);
    if (this.#slots[slot] !== 0) return false;
    const first = this.#offsetOf(this.count);
    if (first === 0) this.#pages.push(new Int32Array(PAGE_ROWS * this.width));
    this.#pages[this.count >> PAGE_BITS]!.set(state, first);
    this.count += 1;
    this.#slots[slot] = this.count;
    this.#slots[slot + 1] = hash;
    if (this.count * 4 > this.#slots.length) this.#rebuildSlots();
    return true;
  }

  read(number: number, into: Int32Array): void {
    const page = this.#pages[number >> PAGE_BITS]!;
    const first = this.#offsetOf(number);
    for (let at = 0; at < this.width; at += 1) into[at] = page[first + at]!;
  }

  #offsetOf(number: number): number {
    return (number & (PAGE_ROWS - 1)) * this.width;
  }

  /** Returns the slot with the state, or the free slot where it belongs. */
  #slotOf(state: Int32Array, hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 2;
    for (let slot = hash & mask; ; slot = (slot + 2) & mask) {
      const found = slots[slot]!;
      if (found === 0 || (slots[slot + 1] === hash && this.#isEqual(state, found - 1))) return slot;
    }
  }

  #isEqual(state: Int32Array, number: number): boolean {
    const page = this.#pages[number >> PAGE_BITS]!;
    const first = this.#offsetOf(number);
    for (let at = 0; at < this.width; at += 1) {
      if (page[first + at] !== state[at]) return false;
      if (state[at] === -1) break;
    }
    return true;
  }

  #rebuildSlots(): void {
    const old = this.#slots;
    const slots = new Int32Array(old.length * 2);
    const mask = slots.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from] === 0) continue;
      let slot = old[from + 1]! & mask;
      while (slots[slot] !== 0) slot = (slot + 2) & mask;
      slots[slot] = old[from]!;
      slots[slot + 1] = old[from + 1]!;
    }
    this.#slots = slots;
  }
}

function hashOf(state: Int32Array): number {
  let mixed = 0x1e3779b9;
  for (let at = 0; at < state.length && state[at] !== -1; at += 1) {
    mixed = Math.imul(mixed ^ state[at]!, 0x85ebca6b);
    mixed = (mixed << 13) | (mixed >>> 19);
  }
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0xc2b2ae35);
  return mixed ^ (mixed >>> 13);
}

export function grown(values: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(values.length * 2);
  larger.set(values);
  return larger;
}
