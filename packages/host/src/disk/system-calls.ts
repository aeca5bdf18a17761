/**
 * File operations that handle short reads and writes, and convert errors to the disk errors that node programs expect.
 */
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { DiskError, type DiskOperation } from '@barksim/sim-core';
import { totalBytes } from '../encoding.ts';

/** Flags to open a file for random-access reads and writes, creating it if necessary. */
export const READ_WRITE = fs.constants.O_RDWR | fs.constants.O_CREAT;

export function withFile<Result>(file: string, flags: fs.OpenMode, use: (descriptor: number) => Result): Result {
  const descriptor = fs.openSync(file, flags, 0o600);
  try {
    return use(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Reads `length` bytes at `offset`, or fewer if the file ends first. */
export function readAt(descriptor: number, offset: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  let done = 0;
  while (done < length) {
    const count = fs.readSync(descriptor, bytes, done, length - done, offset + done);
    if (count === 0) return bytes.subarray(0, done);
    done += count;
  }
  return bytes;
}

export function writeAt(descriptor: number, offset: number, parts: readonly Uint8Array[]): void {
  const count = fs.writevSync(descriptor, parts, offset);
  // After a short write, writing the rest either succeeds or throws the underlying error.
  if (count < totalBytes(parts)) writeAt(descriptor, offset + count, [Buffer.concat(parts).subarray(count)]);
}

/** Windows can't sync directories, and only syncs files that are open for writing (nodejs/node#3879). */
function flagsForSync(file: string): fs.OpenMode | undefined {
  if (process.platform !== 'win32') return 'r';
  return fs.statSync(file).isDirectory() ? undefined : 'r+';
}

/** Makes a file's contents or a directory's entries durable. */
export async function syncPath(file: string): Promise<void> {
  const flags = flagsForSync(file);
  if (flags === undefined) return;
  const descriptor = fs.openSync(file, flags);
  try {
    await syncDescriptor(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

export function syncDescriptor(descriptor: number): Promise<void> {
  return new Promise((resolve, reject) => fs.fdatasync(descriptor, (error) => (error ? reject(error) : resolve())));
}

export const readInBackground = promisify(fs.read);

/** Like `syncPath`, but blocks. */
export function syncPathNow(file: string): void {
  const flags = flagsForSync(file);
  if (flags !== undefined) withFile(file, flags, fs.fdatasyncSync);
}

/**
 * Durably creates a directory and any missing parents. Only the owner can access them.
 *
 * @example
 * import { makeDirectory } from 'barksim/host';
 *
 * makeDirectory('data/server');
 */
export function makeDirectory(directory: string): void {
  if (fs.existsSync(directory)) return;
  makeDirectory(path.dirname(directory));
  fs.mkdirSync(directory, { mode: 0o700, recursive: true });
  syncPathNow(path.dirname(directory));
}

/**
 * Replaces a file atomically and durably. Only its owner can read it.
 *
 * @example
 * import { replaceFile } from 'barksim/host';
 *
 * replaceFile('data/pid', String(process.pid));
 */
export function replaceFile(file: string, text: string): void {
  fs.writeFileSync(`${file}.new`, text, { mode: 0o600, flush: true });
  fs.renameSync(`${file}.new`, file);
  syncPathNow(path.dirname(file));
}

/** Runs `work`, converting any operating system error to a `DiskError`. */
export function withDiskErrors<Result>(operation: DiskOperation, subject: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const isFull = code === 'ENOSPC' || code === 'EDQUOT';
    throw Object.assign(new DiskError(isFull ? 'ENOSPC' : 'EIO', operation, subject), { cause: error });
  }
}
