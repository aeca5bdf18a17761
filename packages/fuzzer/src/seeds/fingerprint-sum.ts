/**
 * The fingerprint of many runs: the sum of one hash per run. It does not depend on the order of the runs, so that the
 * shards of a campaign can be added up.
 */
import { hash } from 'node:crypto';
import type { RunReport } from '@barksim/sim-core';

export class FingerprintSum {
  #sum = 0n;

  addRun({ seed, fingerprint }: RunReport): void {
    this.#sum += BigInt(`0x${hash('sha256', `${fingerprint} ${seed}`).slice(0, 16)}`);
  }

  /** Adds the result of another sum. */
  addAll(sum: string): void {
    this.#sum += BigInt(`0x${sum}`);
  }

  /** Returns 16 hexadecimal digits. */
  result(): string {
    return BigInt.asUintN(64, this.#sum).toString(16).padStart(16, '0');
  }
}
