/** Adapts the number of seeds per batch, so that a batch takes about 250 ms. */
const TARGET_MILLIS = 250;
const MAX_SEEDS = 1_000;

export class BatchSize {
  current = 1;

  /** Updates the size after a batch. It at most quadruples, because early timings are unreliable. */
  learn(seeds: number, wallMillis: number): void {
    if (seeds === 0) return;
    const fitting = Math.floor((TARGET_MILLIS * seeds) / Math.max(wallMillis, 0.01));
    this.current = Math.max(1, Math.min(fitting, this.current * 4, MAX_SEEDS));
  }
}
