/** Remembers a Linux program's last file operations, so that a report can show which sync is missing. */
import type { FileCall, FileCallFault } from '@barksim/processes';
import { counted } from '@barksim/sim-core';

const MAX_CALLS = 8;

export class FileCallHistory {
  isInterrupted = false;
  readonly #calls: (FileCall & { readonly error: FileCallFault | undefined })[] = [];

  /** Adds a call. Successive writes to one file count as one. */
  add(call: FileCall, error: FileCallFault | undefined): void {
    const last = this.#calls.at(-1);
    const isSameWrite = call.syscall === 'write' && last?.syscall === 'write' && last.path === call.path;
    const earlierBytes = isSameWrite && (error ?? last.error) === undefined ? this.#calls.pop()!.bytes! : 0;
    this.#calls.push({ ...call, bytes: earlierBytes + (call.bytes ?? 0), error });
    if (this.#calls.length > MAX_CALLS) this.#calls.shift();
  }

  describe(): string[] {
    return this.#calls.map(({ syscall, path, dest, bytes, error }) => {
      const object = syscall === 'write' ? `${counted(bytes!, 'byte')} to ${path}` : path;
      const result = error?.fittingBytes === undefined ? error?.code : `only ${error.fittingBytes} fit`;
      return `${syscall} ${object}${dest === undefined ? '' : ` to ${dest}`}${result === undefined ? '' : ` (${result})`}`;
    });
  }
}
