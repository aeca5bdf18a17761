/** Remembers a Linux program's last file operations, so that a report can show which sync is missing. */
import type { Micros, PastFileCall } from '@barksim/sim-core';
import { joinWrites } from '@barksim/sim-core/internal';
import type { ServerClock } from '../supervised/supervisor-messages.ts';

const MAX_CALLS = 8;

export function isSync(call: PastFileCall): boolean {
  return ['fsync', 'fdatasync', 'msync'].includes(call.syscall) || isSyncOfAll(call);
}

export function isSyncOfAll({ syscall }: PastFileCall): boolean {
  return syscall === 'sync' || syscall === 'syncfs';
}

export class FileCallHistory {
  isInterrupted = false;
  readonly #calls: { readonly call: PastFileCall; readonly endMicros: Micros }[] = [];
  /** The clock of the server's latest request. */
  #clock: ServerClock | undefined = undefined;

  advance(clock: ServerClock): void {
    if (clock.monotonicMicros >= (this.#clock?.monotonicMicros ?? -Infinity)) this.#clock = clock;
  }

  /** Adds a call that is about to start, and returns its duration. Successive writes to one file count as one. */
  add(call: PastFileCall): Micros {
    const joined = joinWrites(this.#calls.at(-1)?.call, call);
    if (joined !== undefined) this.#calls.pop();
    const { monotonicMicros, syncMicros } = this.#clock!;
    const durationMicros = isSync(call) ? syncMicros : 0;
    this.#calls.push({ call: joined ?? call, endMicros: monotonicMicros + durationMicros });
    if (this.#calls.length > MAX_CALLS) this.#calls.shift();
    return durationMicros;
  }

  list(): PastFileCall[] {
    return this.#calls.map(({ call, endMicros }) =>
      endMicros > this.#clock!.monotonicMicros ? { ...call, error: 'unfinished' } : call,
    );
  }
}
