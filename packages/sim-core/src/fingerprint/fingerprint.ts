/**
 * The fingerprint of a run: a 64-bit hash over the time, kind, node and type of every event, and over the outcome of
 * every operation. Strict runs also hash the contents of messages and states. Runs with different fingerprints differ.
 * The hash is not cryptographic.
 */
import type { Micros } from '../values/time.ts';
import { digest } from './digest.ts';

const TWO_TO_32 = 4_294_967_296;

export class Fingerprint {
  #high = 0x243f6a88;
  #low = 0x13198a2e;

  mixEvent(time: Micros, kind: number, node: number, code: number): void {
    let high = Math.imul(this.#high ^ (time | 0), 0x85ebca6b);
    high = (high << 13) | (high >>> 19);
    high = Math.imul(high ^ (time / TWO_TO_32) ^ (kind + (node << 4) + (code << 14)), 0xc2b2ae35);
    high ^= high >>> 15;
    this.#low = (Math.imul(this.#low ^ high, 0x27d4eb2f) + high) | 0;
    this.#high = high;
  }

  /** Adds a client operation's outcome and result to the hash. Throws ContractError if the result isn't plain data. */
  mixOutcome(outcome: string, result: unknown): void {
    this.mixDigest(digest(outcome) ^ digest(result, 'the result of the operation'));
  }

  mixDigest(value: number): void {
    const high = Math.imul(this.#high ^ value, 0x9e3779b1);
    this.#high = high ^ (high >>> 16);
    this.#low = (Math.imul(this.#low ^ this.#high, 0x27d4eb2f) + value) | 0;
  }

  /** Returns 16 hexadecimal digits. */
  toString(): string {
    return (this.#high >>> 0).toString(16).padStart(8, '0') + (this.#low >>> 0).toString(16).padStart(8, '0');
  }

  save(): [number, number] {
    return [this.#high, this.#low];
  }

  load([high, low]: readonly [number, number]): void {
    this.#high = high;
    this.#low = low;
  }
}
