/**
 * Lets a run skip work whose result is rarely read. If something reads it after all, `runSeed` repeats the run without
 * that shortcut, and later runs of the scenario don't take it either. Shortcuts therefore never change a result.
 */
import type { Shortcut, Shortcuts } from '../contract/runtime-probe.ts';

export class RunShortcuts implements Shortcuts {
  /** Whether the run turned out to need something that it skipped. */
  hasFailed = false;
  readonly #isAllowed: boolean;
  readonly #ruledOut: Set<Shortcut>;
  readonly #taken = new Set<Shortcut>();

  /** `ruledOut` holds the work that earlier runs of the scenario turned out to need, so it is never skipped again. */
  constructor(isAllowed = false, ruledOut = new Set<Shortcut>()) {
    this.#isAllowed = isAllowed;
    this.#ruledOut = ruledOut;
  }

  maySkip(shortcut: Shortcut): boolean {
    if (!this.#isAllowed || this.#ruledOut.has(shortcut)) return false;
    this.#taken.add(shortcut);
    return true;
  }

  need(shortcut: Shortcut): void {
    this.#ruledOut.add(shortcut);
    this.hasFailed ||= this.#taken.has(shortcut);
  }
}
