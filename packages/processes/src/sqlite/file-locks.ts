/** The locks of the connections to one database. See https://sqlite.org/lockingv3.html and https://sqlite.org/walformat.html. */
import type { Guest } from '../guest/guest.ts';

const [UNLOCKED, SHARED, RESERVED, PENDING, EXCLUSIVE] = [0, 1, 2, 3, 4] as const;

export class FileLocks {
  /** Whether the connection uses the index of a write-ahead log. */
  usesIndex = false;
  readonly #guest: Guest;
  readonly #all: Set<FileLocks>;
  #level: number = UNLOCKED;
  /** Bit masks of the locks on the index. */
  #sharedSlots = 0;
  #exclusiveSlots = 0;

  /** `all` has the locks of all connections to the file. */
  constructor(guest: Guest, all: Set<FileLocks>) {
    this.#guest = guest;
    this.#all = all.add(this);
  }

  /** The end of a process releases its locks. */
  get others(): FileLocks[] {
    return [...this.#all].filter((other) => other !== this && !other.#guest.isDead);
  }

  /** Whether another process or thread has a lock, which it might release during a wait. */
  get isHeldElsewhere(): boolean {
    return this.others.some((other) => other.#guest !== this.#guest && other.#level > UNLOCKED);
  }

  get hasWriter(): boolean {
    return [this, ...this.others].some((each) => each.#level >= RESERVED);
  }

  /** Returns false if another connection has a conflicting lock. */
  lock(level: number): boolean {
    if (this.#level >= level) return true;
    const highest = Math.max(UNLOCKED, ...this.others.map((other) => other.#level));
    if (highest >= (level === SHARED ? PENDING : RESERVED)) return false;
    const waitsForReaders = level === EXCLUSIVE && highest === SHARED;
    if (!waitsForReaders) this.#level = level;
    // A writer that waits keeps new readers out.
    else if (this.#level === RESERVED) this.#level = PENDING;
    return !waitsForReaders;
  }

  unlock(level: number): void {
    this.#level = Math.min(this.#level, level);
  }

  /** Returns false if another connection has a conflicting lock. */
  lockSlots(slots: number, isExclusive: boolean): boolean {
    const taken = (other: FileLocks): number => other.#exclusiveSlots | (isExclusive ? other.#sharedSlots : 0);
    if (this.others.some((other) => (taken(other) & slots) !== 0)) return false;
    if (isExclusive) this.#exclusiveSlots |= slots;
    else this.#sharedSlots |= slots;
    return true;
  }

  unlockSlots(slots: number): void {
    this.#sharedSlots &= ~slots;
    this.#exclusiveSlots &= ~slots;
  }

  close(): void {
    this.#all.delete(this);
  }
}
