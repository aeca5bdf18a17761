/** Traces a Node.js process's file operations, and applies any `call-fault` to those that change a file. */
import type { FileCall, FileCallFault, Guest } from '@barksim/processes';
import { CHANGING, type FileTracer } from '../../watch/activity/file-tracer.ts';
import { FileFaults } from './file-faults.ts';

export class FileCalls {
  readonly #faults: FileFaults;
  /** Records file operations in the trace. Undefined if the run isn't being traced. */
  readonly #tracer: FileTracer | undefined;
  /** Stops the process, if a fault is waiting for the current system call to finish. */
  #stop: (() => void) | undefined = undefined;

  constructor(guest: Guest, tracer: FileTracer | undefined) {
    this.#tracer = tracer;
    this.#faults = new FileFaults(guest);
  }

  /** Call this before each system call. Returns the fault to apply, or undefined if the call should proceed. */
  begin(call: FileCall, written?: Uint8Array): FileCallFault | undefined {
    const { syscall, path, isWriting = false } = call;
    this.stopIfDue();
    this.#tracer?.begin(call, written);
    if (!(isWriting || CHANGING.has(syscall)) || path.startsWith('/dev/')) return undefined;
    const { describe, error, stop } = this.#faults.decide(call);
    if (describe !== undefined) this.#tracer?.findRunning()?.update({ fault: describe() });
    this.#stop = stop;
    return error;
  }

  /** Stops the process if a fault on its last file call requires it. Call before any I/O and after each event. */
  stopIfDue(): void {
    const stop = this.#stop;
    this.#stop = undefined;
    stop?.();
  }
}
