/** A connection's locks on a database. See https://sqlite.org/lockingv3.html and https://sqlite.org/walformat.html. */
import type { Guest } from '../guest/guest.ts';

const UNLOCKED = 0;
const SHARED = 1;
const RESERVED = 2;
const PENDING = 3;
const EXCLUSIVE = 4;

export class FileLocks {
  /** Whether the connection uses the WAL index. */
  usesIndex = false;
  readonly #guest: Guest;
  readonly #all: Set<FileLocks>;
  #level: number = UNLOCKED;
  /** Bit masks of the locks on the WAL index. */
  #sharedSlots = 0;
  #exclusiveSlots = 0;

  /** `all` contains the locks of all connections to the file. */
  constructor(guest: Guest, all: Set<FileLocks>) {
    this.#guest = guest;
    this.#all = all.add(this);
  }

  /** The other connections' locks. Those of dead processes count as released. */
  get others(): FileLocks[] {
    return [...this.#all].filter((other) => other !== this && !other.#guest.isDead);
  }

  /** Whether another process or thread holds a lock. Unlike this thread, it could release the lock while we wait. */
  get isHeldElsewhere(): boolean {
    return this.others.some((other) => other.#guest !== this.#guest && other.#level > UNLOCKED);
  }

  get hasWriter(): boolean {
    return [this, ...this.others].some((each) => each.#level >= RESERVED);
  }

  /** Raises the lock to `level`. Returns false if another connection holds a conflicting lock. */
  lock(level: number): boolean {
    if (this.#level >= level) return true;
    const highest = Math.max(UNLOCKED, ...this.others.map((other) => other.#level));
    if (highest >= (level === SHARED ? PENDING : RESERVED)) return false;
    const waitsForReaders = level === EXCLUSIVE && highest === SHARED;
    if (!waitsForReaders) this.#level = level;
    // A waiting writer keeps new readers out.
    else if (this.#level === RESERVED) this.#level = PENDING;
    return !waitsForReaders;
  }

  unlock(level: number): void {
    this.#level = Math.min(this.#level, level);
  }

  /** Locks slots in the WAL index. Returns false if another connection holds a conflicting lock. */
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
