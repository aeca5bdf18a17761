/** Remembers a Linux program's last file operations, so that a report can show which sync is missing. */
import type { FileCall, FileCallFault } from '@barksim/processes';
import type { Micros, PastFileCall } from '@barksim/sim-core';
import type { ServerClock } from '../supervised/supervisor-messages.ts';

const MAX_CALLS = 8;

export class FileCallHistory {
  isInterrupted = false;
  readonly #calls: { readonly call: PastFileCall; readonly endMicros: Micros }[] = [];
  /** The clock of the server's latest request. */
  #clock: ServerClock | undefined = undefined;

  advance(clock: ServerClock): void {
    if (clock.monotonicMicros >= (this.#clock?.monotonicMicros ?? -Infinity)) this.#clock = clock;
  }

  /** Adds a call that is about to start. Successive writes to one file count as one. */
  add({ syscall, path, dest, bytes }: FileCall, fault: FileCallFault | undefined): void {
    const last = this.#calls.at(-1)?.call;
    const isSameWrite = syscall === 'write' && last?.syscall === 'write' && last.path === path;
    const earlierBytes = isSameWrite && (fault ?? last.error) === undefined ? this.#calls.pop()!.call.bytes! : 0;
    const call: PastFileCall = {
      syscall,
      path,
      ...(dest !== undefined && { dest }),
      ...(bytes !== undefined && { bytes: earlierBytes + bytes }),
      ...(fault && { error: fault.fittingBytes === undefined ? fault.code : 'short' }),
    };
    const { monotonicMicros, syncMicros } = this.#clock!;
    this.#calls.push({ call, endMicros: monotonicMicros + (syscall === 'fsync' ? syncMicros : 0) });
    if (this.#calls.length > MAX_CALLS) this.#calls.shift();
  }

  list(): PastFileCall[] {
    return this.#calls.map(({ call, endMicros }) =>
      endMicros > this.#clock!.monotonicMicros ? { ...call, error: 'unfinished' } : call,
    );
  }
}
