/** Delays syncs while disk faults are active: `disk-latency`, `stalled-disk` and `sync-hangs`. */
import { drawDelay } from '../random/delay.ts';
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
  start(latency: Micros, tie: number, writeCount: number, conditions: DiskConditions): void {
    const remainingMicros = latency + this.#drawDelays(writeCount, conditions);
    if (remainingMicros > latency) this.#owner.hadEffect('disk-latency');
    if (conditions.stalls > 0) this.#stallSync(remainingMicros, tie, 'stalled-disk');
    else if (conditions.hangs > 0) this.#stallSync(remainingMicros, tie, 'sync-hangs');
    else this.#owner.scheduleSyncEnd(remainingMicros, tie);
  }

  #drawDelays(writeCount: number, { syncDelays, writeDelays }: DiskConditions): Micros {
    if (syncDelays.length + writeDelays.length === 0) return 0;
    const stream = this.#owner.stream('disk-latency');
    let micros = 0;
    for (const shape of syncDelays) micros += drawDelay(shape, stream.next());
    for (const shape of writeDelays) for (let i = 0; i < writeCount; i += 1) micros += drawDelay(shape, stream.next());
    return micros;
  }

  #stallSync(remainingMicros: Micros, tie: number, kind: string): void {
    this.#stalled = { remainingMicros, tie };
    this.#owner.hadEffect(kind);
  }

  /** Returns whether the current sync completes now. Otherwise stalls or reschedules it. */
  isOver(nowMicros: Micros): boolean {
    if (this.#pushBackMicros > 0) {
      this.#owner.scheduleSyncEnd(this.#pushBackMicros, 0);
      this.#pushBackMicros = 0;
      return false;
    }
    if (this.#stalledSince < 0) return true;
    this.#stallSync(nowMicros - this.#stalledSince, 0, 'stalled-disk');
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
    if (this.#stalled === null || (conditions !== null && conditions.hangs > 0)) return;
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
