/** The limit of open files and sockets. The threads of a process share it. */
import type { Guest } from './guest.ts';

/** Node.js raises its limit to the hard one at its start. This is the hard limit under systemd. */
const DEFAULT_MAX_DESCRIPTORS = 524_288;
/** Real programs have the first descriptors open: input, output and some of Node's own. */
export const RESERVED_DESCRIPTORS = 20;

export class Descriptors {
  /** The open files of the process, once it has used any. */
  files: { readonly size: number } = { size: 0 };
  readonly #process: Guest;

  constructor(process: Guest) {
    this.#process = process;
  }

  /** Whether opening another file or socket fails with EMFILE. */
  get areUsedUp(): boolean {
    const { machine, options } = this.#process;
    const room = (options.maxDescriptors ?? DEFAULT_MAX_DESCRIPTORS) - RESERVED_DESCRIPTORS - this.files.size;
    const threads = machine.lives.map(({ guest }) => guest).filter(({ mainThread }) => mainThread === this.#process);
    // Most processes are far from the limit.
    if (threads.reduce((sum, { handles }) => sum + handles.size, 0) < room) return false;
    return threads.flatMap(({ handles }) => [...handles]).filter(({ hasDescriptor }) => hasDescriptor).length >= room;
  }
}
