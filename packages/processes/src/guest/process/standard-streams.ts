/** A process's standard streams. By default, stdin is empty and all output goes to the trace. */
import process from 'node:process';
import { Readable, Writable } from 'node:stream';
import { notSimulated } from '../../errors/not-simulated.ts';
import type { Guest } from '../guest.ts';
import { readPipe, withRefMethods, type Pipe } from '../ipc/pipe.ts';

export interface Output {
  put(bytes: Buffer): void;
}

/** Where stdin, stdout and stderr are connected. If undefined, input is empty and output goes to the trace. */
export type Stdio = readonly [input: Pipe | undefined, output: Output | undefined, error: Output | undefined];

export function stdioOf(guest: Guest): Stdio {
  return guest.options.child?.stdio ?? [undefined, undefined, undefined];
}

/** Writes to stdout or stderr. A worker thread can pass its main thread as `owner` to use the process's streams. */
export function writeOutput(guest: Guest, fd: 1 | 2, chunk: string | Uint8Array, owner = guest): void {
  const output = stdioOf(owner)[fd];
  if (output === undefined)
    guest.print((typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString()).replace(/\n$/, ''));
  else if (!guest.isDead) output.put(Buffer.from(chunk));
}

/** Implements the `read` system call for stdin. */
export function readInput(guest: Guest, target: Uint8Array): number {
  const [pipe] = stdioOf(guest.mainThread);
  const bytes = pipe?.take();
  if (bytes === undefined) {
    if (pipe?.hasEnded === false) notSimulated('an `fs` call that waits for standard input', 'read `process.stdin`')();
    return 0;
  }
  if (bytes.length > target.length) pipe!.putBack(bytes.subarray(target.length));
  return bytes.copy(target);
}

export function createInput(guest: Guest): Readable {
  const [pipe] = stdioOf(guest);
  return Object.assign(pipe === undefined ? withRefMethods(Readable.from([])) : readPipe(guest, pipe), { fd: 0 });
}

export function createOutput(guest: Guest, fd: 1 | 2): Writable {
  // Bypass stream buffering and print synchronously, while the calling line is still on the stack.
  const write = (chunk: unknown, encoding?: unknown, callback?: unknown): boolean => {
    const isEncoded = typeof chunk === 'string' && Buffer.isEncoding(encoding as string);
    const bytes = isEncoded ? Buffer.from(chunk, encoding as BufferEncoding) : chunk;
    writeOutput(guest, fd, bytes instanceof Uint8Array ? bytes : String(bytes));
    const done = typeof encoding === 'function' ? encoding : callback;
    if (typeof done === 'function') process.nextTick(done as () => void);
    return true;
  };
  const stream = withRefMethods(new Writable({ decodeStrings: false, write }));
  return Object.assign(stream, { fd, isTTY: false, columns: 80, write });
}
