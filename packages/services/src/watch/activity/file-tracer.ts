/** Traces the system calls that read or change a process's files. */
import path from 'node:path/posix';
import { fileKind, keptContent, MAX_KEPT_BYTES, shownBytes, type CallContent } from '@barksim/wire';
import { WORKING_DIRECTORY, type FileCall, type FileListener } from '@barksim/processes';
import { counted } from '@barksim/sim-core';
import type { GuestActivity } from './guest-activity.ts';
import { currentContext, type Context } from './origins.ts';
import type { TracedCall } from './traced-call.ts';

/**
 * The system calls that always modify a file or directory, and are always traced. `open` and `mkdir` only modify
 * one if they set `isWriting`. They and all other calls are only traced if they fail or return data.
 */
export const CHANGING: ReadonlySet<string> = new Set([
  'write',
  'ftruncate',
  'fsync',
  'rename',
  'link',
  'symlink',
  'unlink',
  'mkdtemp',
  'rmdir',
]);
/** System calls whose failures are only traced after a fault, because programs use them to look for files. */
const SEARCHING = /^(?:l?stat|access|realpath|readlink|mkdir|scandir|close)$/;
const NOT_DATA = /^\/(?:dev|proc|sys)\/|(?:^|\/)node_modules\//;

const shortPath = (name: string): string =>
  name.startsWith(`${WORKING_DIRECTORY}/`) ? path.relative(WORKING_DIRECTORY, name) : name;

const contentOf = (bytes: Uint8Array): CallContent =>
  keptContent(shownBytes(bytes.subarray(0, MAX_KEPT_BYTES), bytes.length), bytes.length);

export class FileTracer implements FileListener {
  readonly #activity: GuestActivity;
  /** The async context of the running `fs` function. Undefined for barksim's own calls, such as loading modules. */
  #context: Context | undefined = undefined;
  /** The running system call. */
  #current: { readonly call: FileCall; recorded: TracedCall | undefined } | undefined = undefined;

  constructor(activity: GuestActivity) {
    this.#activity = activity;
  }

  /** Wraps the body of an `fs` function so that its system calls are traced, even if it runs later. */
  follow(body: () => unknown): () => unknown {
    const context = currentContext();
    return () => {
      const outer = this.#context;
      this.#context = context;
      try {
        const result = body();
        this.#complete();
        return result;
      } catch (error) {
        this.#fail(error);
        throw error;
      } finally {
        this.#context = outer;
      }
    };
  }

  /** Starts tracing a system call, and completes the previous one, since an `fs` function can make several. */
  begin(call: FileCall, written?: Uint8Array): void {
    this.#complete();
    if (this.#context === undefined || NOT_DATA.test(call.path)) return;
    this.#current = { call, recorded: CHANGING.has(call.syscall) ? this.#start(call, written) : undefined };
  }

  onTruncated(): void {
    if (this.#current !== undefined)
      this.#current.recorded = this.#start({ ...this.#current.call, syscall: 'truncate' });
  }

  onRead(bytes: Uint8Array, offset: number): void {
    // Skip the empty read that signals the end of the file.
    if (this.#current === undefined || (bytes.length === 0 && offset > 0)) return;
    this.#start(this.#current.call).end(counted(bytes.length, 'byte'), false, contentOf(bytes));
  }

  onWritten(length: number): void {
    const { call, recorded } = this.#current ?? {};
    const isShort = length < (call?.bytes ?? 0);
    recorded?.end(isShort ? `only ${length} of ${call!.bytes} bytes` : counted(length, 'byte'), isShort);
  }

  /** Call this if the current system call finishes in the background. Returns a callback that traces its completion. */
  onPostponed(): () => void {
    const recorded = this.#current?.recorded;
    this.#current = undefined;
    return () => recorded?.endSilently('done');
  }

  /** Returns the call in progress, so that a fault can be attached to it. */
  findRunning(): TracedCall | undefined {
    if (this.#current !== undefined) this.#current.recorded ??= this.#start(this.#current.call);
    return this.#current?.recorded;
  }

  #start({ syscall, path: name, dest }: FileCall, written?: Uint8Array): TracedCall {
    const { trace, node } = this.#activity;
    const file = { action: syscall, path: shortPath(name), ...(dest !== undefined && { to: shortPath(dest) }) };
    const title = `${syscall} ${file.path}${file.to === undefined ? '' : ` to ${file.to}`}`;
    const request = written === undefined ? { body: '' } : contentOf(written);
    const start = {
      protocol: 'file',
      isLocal: true,
      target: trace.nameOf(node),
      title,
      kind: fileKind(syscall, name),
      request,
      file,
    } as const;
    const { isCertain, isOnStack, origin } = this.#context!;
    // An async system call runs in a later event than its `fs` function, so if the originating line has a pending
    // promise, it must be awaiting this call.
    const isItsOwn = isCertain === true || isOnStack === true || (origin?.pendingPromises ?? 0) > 0;
    const call = this.#activity.start(start, isItsOwn ? { origin, isCertain: true } : {});
    call.arrive();
    return call;
  }

  #complete(): void {
    const recorded = this.#current?.recorded;
    this.#current = undefined;
    if (recorded?.hasEnded === false) recorded.endSilently('done');
  }

  #fail(error: unknown): void {
    const { code } = error as { code?: unknown };
    const isTraced = this.#current?.recorded !== undefined || !SEARCHING.test(this.#current?.call.syscall ?? '');
    if (typeof code === 'string' && isTraced) this.findRunning()?.end(code, true);
    this.#complete();
  }
}
