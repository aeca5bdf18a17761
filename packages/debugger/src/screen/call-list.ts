/** The table of calls, which the screen shows in place of the events. */
import { findCurrentCall } from '../model/find-calls.ts';
import type { RunActivity, RunCall } from '../model/run-activity.ts';
import { tabulateCalls } from '../calls/call-text.ts';
import type { Palette } from '../rendering/palette.ts';

export class CallList {
  readonly #activity: RunActivity;
  #row = 0;

  /** `activity` must contain at least one call. */
  constructor(activity: RunActivity, event: number) {
    this.#activity = activity;
    this.selectAt(event);
  }

  get count(): number {
    return this.#activity.calls.length;
  }

  get selected(): RunCall {
    return this.#activity.calls[this.#row]!;
  }

  /** Selects the event's call, or else the most recently started call. */
  selectAt(event: number): void {
    const call = findCurrentCall(this.#activity, event);
    this.#row = call === undefined ? 0 : this.#activity.calls.indexOf(call);
  }

  moveBy(rows: number): void {
    this.#row = Math.max(0, Math.min(this.#row + rows, this.count - 1));
  }

  /** Moves the selection to the request that caused this call (`parent`), or to the first call it caused (`child`). */
  follow(direction: 'parent' | 'child'): void {
    const { id, parent } = this.selected;
    const row = this.#activity.calls.findIndex((call) =>
      direction === 'parent' ? call.id === parent : call.parent === id,
    );
    if (row >= 0) this.#row = row;
  }

  /** Returns a heading and up to `height` rows. */
  draw(height: number, columns: number, palette: Palette): string[] {
    const first = Math.max(0, Math.min(this.#row - (height >> 1), this.count - height));
    const rows = tabulateCalls(this.#activity.calls.slice(first, first + height), { palette, width: columns - 1 });
    return rows.map((row, at) => (at > 0 && first + at - 1 === this.#row ? palette.strong(`›${row}`) : ` ${row}`));
  }
}
