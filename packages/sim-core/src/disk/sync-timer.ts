/** Delays syncs while a `stalled-disk` fault is active. */
import type { Micros } from '../values/time.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskOwner } from './disk-owner.ts';

/** A sync that is blocked by a fault. It completes `remainingMicros` after the fault ends. */
export interface StalledSync {
  readonly remainingMicros: Micros;
  readonly tie: number;
}

export class SyncTimer {
  readonly #owner: DiskOwner;
  #stalled: StalledSync | null = null;
  /** Start of the stall, or -1 if the disk is not stalled. */
  #stalledSince: Micros = -1;
  /** Time by which past stalls have delayed the sync in progress. */
  #pushBackMicros: Micros = 0;

  constructor(owner: DiskOwner) {
    this.#owner = owner;
  }

  /** Schedules the end of a sync. `latency` is its duration on a healthy disk. */
  start(latency: Micros, tie: number, conditions: DiskConditions): void {
    if (conditions.stalls > 0) this.#stallSync(latency, tie);
    else this.#owner.scheduleSyncEnd(latency, tie);
  }

  #stallSync(remainingMicros: Micros, tie: number): void {
    this.#stalled = { remainingMicros, tie };
    this.#owner.hadEffect('stalled-disk');
  }

  /** Returns whether the current sync completes now. Otherwise stalls or reschedules it. */
  isOver(nowMicros: Micros): boolean {
    if (this.#pushBackMicros > 0) {
      this.#owner.scheduleSyncEnd(this.#pushBackMicros, 0);
      this.#pushBackMicros = 0;
      return false;
    }
    if (this.#stalledSince < 0) return true;
    this.#stallSync(nowMicros - this.#stalledSince, 0);
    return false;
  }

  stall(nowMicros: Micros): void {
    if (this.#stalledSince < 0) this.#stalledSince = nowMicros;
  }

  /** Resumes the stalled sync, unless another fault still blocks it. */
  resume(nowMicros: Micros, conditions: DiskConditions | null, isSyncing: boolean): void {
    if (conditions !== null && conditions.stalls > 0) return;
    if (this.#stalledSince >= 0) {
      if (isSyncing && this.#stalled === null) {
        this.#pushBackMicros += nowMicros - this.#stalledSince;
        this.#owner.hadEffect('stalled-disk');
      }
      this.#stalledSince = -1;
    }
    if (this.#stalled === null) return;
    this.#owner.scheduleSyncEnd(this.#stalled.remainingMicros, this.#stalled.tie);
    this.#stalled = null;
  }

  /** Discards pending delays. Call this when the current sync is canceled. */
  clear(): void {
    this.#stalled = null;
    this.#pushBackMicros = 0;
  }

  save() {
    return { held: this.#stalled, stalledSince: this.#stalledSince, pushBackMicros: this.#pushBackMicros };
  }

  load(saved: ReturnType<SyncTimer['save']>): void {
    this.#stalled = saved.held;
    this.#stalledSince = saved.stalledSince;
    this.#pushBackMicros = saved.pushBackMicros;
  }
}
