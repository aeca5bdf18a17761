/** The limit on open files and sockets, which all of a process's threads share. */
import type { Guest } from './guest.ts';

/** systemd's default hard limit. Node.js raises its soft limit to the hard limit at startup. */
const DEFAULT_MAX_DESCRIPTORS = 524_288;
/** The descriptors that a real process starts out with: the standard streams and some that Node.js uses internally. */
export const RESERVED_DESCRIPTORS = 20;

export class Descriptors {
  /** The process's open files. This is an empty placeholder until the process first uses the file system. */
  files: { readonly size: number } = { size: 0 };
  readonly #process: Guest;

  constructor(process: Guest) {
    this.#process = process;
  }

  /** Whether opening another file or socket fails with EMFILE. */
  get areUsedUp(): boolean {
    const { machine, options } = this.#process;
    const room = (options.maxDescriptors ?? DEFAULT_MAX_DESCRIPTORS) - RESERVED_DESCRIPTORS - this.files.size;
    const threads = machine.guests.filter(({ mainThread }) => mainThread === this.#process);
    // Fast path: most processes are nowhere near the limit.
    if (threads.reduce((sum, { handles }) => sum + handles.size, 0) < room) return false;
    return threads.flatMap(({ handles }) => [...handles]).filter(({ hasDescriptor }) => hasDescriptor).length >= room;
  }
}
