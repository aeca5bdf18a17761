/** Reports the system calls that change files to the engine, and carries out what a `call-fault` does to them. */
import type { FileCall, FileCallFault, Guest } from '@barksim/processes';
import { stopsCaller, type Interference } from '@barksim/sim-core';
import { fileKind } from '@barksim/wire';
import type { FileTracer } from '../../watch/activity/file-tracer.ts';

/** `open` counts only if it opens the file for writing. */
const CHANGING: ReadonlySet<string> = new Set(['write', 'ftruncate', 'fsync', 'rename', 'link', 'unlink']);

export class FileCalls {
  readonly #guest: Guest;
  /** Set only while the run traces its calls. */
  readonly #tracer: FileTracer | undefined;
  /** The fault that stops the process after its last system call. */
  #stopping: Interference | undefined = undefined;
  /** The file whose last write was cut. The write of the rest fails. */
  #cutPath: string | undefined = undefined;

  constructor(guest: Guest, tracer: FileTracer | undefined) {
    this.#tracer = tracer;
    this.#guest = guest;
  }

  /** Call this before each system call. Returns its fault, or undefined if it works. */
  begin(call: FileCall, written?: Uint8Array): FileCallFault | undefined {
    const { syscall, path, isWriting = false } = call;
    const tracer = this.#tracer;
    this.stopIfDue();
    tracer?.begin(call, written);
    if (!(isWriting || CHANGING.has(syscall)) || path.startsWith('/dev/')) return undefined;
    const isRest = syscall === 'write' && path === this.#cutPath;
    this.#cutPath = undefined;
    if (isRest) return { code: 'ENOSPC' };
    const interference = this.#guest.probe.beginCall({ kind: fileKind(syscall, path), medium: 'file' });
    if (interference === undefined) return undefined;
    tracer?.findRunning()?.update({ fault: interference.describe() });
    if (stopsCaller(interference.action)) {
      this.#stopping = interference;
      return undefined;
    }
    return interference.action === 'cut-write' ? this.#cut(call) : { code: 'EIO' };
  }

  /** As on Linux, the call reports the bytes that fit, and only the next one fails. */
  #cut({ path, bytes = 0 }: FileCall): FileCallFault {
    if (bytes < 2) return { code: 'ENOSPC' };
    this.#cutPath = path;
    return { code: 'ENOSPC', fittingBytes: 1 + (this.#guest.randomUint32() % (bytes - 1)) };
  }

  /** Call this before the process has any other effect, and at the end of each event. */
  stopIfDue(): void {
    const stopping = this.#stopping;
    this.#stopping = undefined;
    if (stopping !== undefined) this.#guest.use(() => stopping.stopCaller());
  }
}
