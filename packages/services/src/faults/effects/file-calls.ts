/** Reports file-modifying system calls to the engine, and applies any `call-fault` to them. */
import type { FileCall, FileCallFault, Guest } from '@barksim/processes';
import { stopsCaller, type Interference } from '@barksim/sim-core';
import { BLOCK_BYTES } from '@barksim/sim-core/internal';
import { fileKind } from '@barksim/wire';
import type { FileTracer } from '../../watch/activity/file-tracer.ts';

/** The system calls that modify files. `open` also counts if it opens the file for writing. */
const CHANGING: ReadonlySet<string> = new Set(['write', 'ftruncate', 'fsync', 'rename', 'link', 'unlink']);

export class FileCalls {
  readonly #guest: Guest;
  /** Records file operations in the trace. Undefined if the run isn't being traced. */
  readonly #tracer: FileTracer | undefined;
  /** A fault that will stop the process once the current system call has finished. */
  #stopping: Interference | undefined = undefined;
  /** The file whose last write was cut short. An attempt to write the rest fails. */
  #cutPath: string | undefined = undefined;

  constructor(guest: Guest, tracer: FileTracer | undefined) {
    this.#tracer = tracer;
    this.#guest = guest;
  }

  /** Call this before each system call. Returns the fault to apply, or undefined if the call should proceed. */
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

  /**
   * As on Linux, a short write returns the number of bytes that fit, and only the next write fails. A file can stop
   * growing at any byte, but existing bytes are only replaced in whole blocks.
   */
  #cut({ path, bytes = 0, place }: FileCall): FileCallFault {
    if (bytes < 2) return { code: 'ENOSPC' };
    const { offset, fileBytes } = place!;
    const drawnEnd = offset + 1 + (this.#guest.randomUint32() % (bytes - 1));
    const end = drawnEnd < fileBytes ? drawnEnd - (drawnEnd % BLOCK_BYTES) : drawnEnd;
    if (end <= offset) return { code: 'ENOSPC' };
    this.#cutPath = path;
    return { code: 'ENOSPC', fittingBytes: end - offset };
  }

  /** Stops the process if a fault on its last file call requires it. Call before any I/O and after each event. */
  stopIfDue(): void {
    const stopping = this.#stopping;
    this.#stopping = undefined;
    if (stopping !== undefined) this.#guest.use(() => stopping.stopCaller());
  }
}
