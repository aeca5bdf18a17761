/**
 * The linearization search's memo table (Lowe 2017): a hash set of configurations known to be dead ends. Each
 * configuration is a fixed number of 32-bit words.
 */
export class VisitedConfigurations {
  #wordCount = 0;
  #capacity = 0;
  #count = 0;
  /** The configuration in a slot starts at `slot * wordCount`. */
  #words = new Int32Array(0);
  #used = new Uint8Array(0);

  /** Clears the set and prepares it for configurations of `wordCount` words. */
  reset(wordCount: number): void {
    if (this.#count > 0) this.#used.fill(0);
    this.#count = 0;
    this.#wordCount = wordCount;
    if (this.#words.length < this.#capacity * wordCount) this.#words = new Int32Array(this.#capacity * wordCount);
  }

  has(configuration: Int32Array): boolean {
    return this.#count > 0 && this.#used[this.#slotOf(configuration)] === 1;
  }

  add(configuration: Int32Array): void {
    if (this.#count * 2 >= this.#capacity) this.#grow();
    const slot = this.#slotOf(configuration);
    if (this.#used[slot] === 1) return;
    this.#used[slot] = 1;
    this.#count += 1;
    const start = slot * this.#wordCount;
    for (let word = 0; word < this.#wordCount; word += 1) this.#words[start + word] = configuration[word]!;
  }

  /** Returns the slot that holds the configuration, or the free slot where it belongs. */
  #slotOf(configuration: Int32Array): number {
    const wordCount = this.#wordCount;
    const words = this.#words;
    const used = this.#used;
    const mask = this.#capacity - 1;
    let hash = 0x811c9dc5;
    for (let word = 0; word < wordCount; word += 1) {
      hash = Math.imul(hash ^ configuration[word]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    let slot = hash & mask;
    while (used[slot] === 1) {
      const start = slot * wordCount;
      let word = 0;
      while (word < wordCount && words[start + word] === configuration[word]) word += 1;
      if (word === wordCount) return slot;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  #grow(): void {
    const words = this.#words;
    const used = this.#used;
    const wordCount = this.#wordCount;
    const capacity = this.#capacity;
    this.#capacity = capacity === 0 ? 64 : capacity * 2;
    this.#words = new Int32Array(this.#capacity * wordCount);
    this.#used = new Uint8Array(this.#capacity);
    this.#count = 0;
    for (let slot = 0; slot < capacity; slot += 1) {
      if (used[slot] === 1) this.add(words.subarray(slot * wordCount, (slot + 1) * wordCount));
    }
  }
}
