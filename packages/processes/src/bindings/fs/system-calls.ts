/**
 * A process's file system calls. The methods have the same names and parameters as the functions in Node's
 * internal `fs` binding, and `file-binding.ts` installs them in their place.
 */
import path from 'node:path/posix';
import { DiskError } from '@barksim/sim-core';
import { BLOCK_BYTES } from '@barksim/sim-core/internal';
import { bytesOf, encodeName } from '../../bytes.ts';
import { fileError } from '../../errors/system-error.ts';
import type { ChangeType, FileChange } from '../../files/file-changes.ts';
import type { Inode } from '../../files/volume-format.ts';
import { sharedFileStateOf, timesAt, Volume, type SyncKind } from '../../files/volume.ts';
import { RESERVED_DESCRIPTORS } from '../../guest/descriptors.ts';
import type { FileCall, FileCallFault, OpenFileListener } from '../../guest/guest-listener.ts';
import type { Guest } from '../../guest/guest.ts';
import { ProcessEnded } from '../../guest/process-ended.ts';
import { USER_ID } from '../../guest/process/process-credentials.ts';
import { readInput, writeOutput } from '../../guest/process/standard-streams.ts';
import { memoize } from '../../memoize.ts';
import { textOf } from '../../paths/paths.ts';
import { stackUnlessSkipped } from '../../source-positions.ts';
import { fs } from '../linux-modules.ts';

/** A reusable buffer for reading whole files. */
const SCRATCH = new Uint8Array(BLOCK_BYTES * 16);

type Path = string | Uint8Array;
type Encoding = BufferEncoding | 'buffer' | undefined;

interface OpenFile {
  /** The name under which the file was opened, or to which this process has renamed it since. */
  path: string;
  readonly number: number;
  /** The inode as it was when the file was opened. The file may have been unlinked since. */
  readonly inode: Inode;
  readonly flags: number;
  position: number;
  /** How many of the file's failed syncs happened before it was opened, or have been reported on this descriptor. */
  seenSyncFailures: number;
  listener?: OpenFileListener | undefined;
}

/** The first inode number for real files, chosen so that they never collide with simulated files. */
const FIRST_REAL_INODE = 2 ** 31;
const EXT4_TYPE = 0xef53;
const MAX_TEMPORARY_NAMES = 36 ** 6;

const { constants } = fs;
const { O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_RDONLY, O_WRONLY, O_DIRECTORY, O_NOFOLLOW } = constants;
const { COPYFILE_EXCL, COPYFILE_FICLONE_FORCE, O_DSYNC, O_SYNC, W_OK, R_OK } = constants;
const ACCESS_MODES = 3;
const TYPE_BITS = {
  file: constants.S_IFREG,
  directory: constants.S_IFDIR,
  link: constants.S_IFLNK,
  device: constants.S_IFCHR,
  socket: constants.S_IFSOCK,
};
/** The types of directory entries in Node's binding. */
export const ENTRY_TYPES = { file: 1, directory: 2, link: 3, socket: 5, device: 6 } as const;

const STANDARD_STREAMS: ReadonlySet<number> = new Set([0, 1, 2]);
const STANDARD_STREAM: Inode = { type: 'device', mode: 0o620, ...timesAt(0) };

export const systemCallsOf = memoize((guest: Guest): SystemCalls => new SystemCalls(guest), new WeakMap());

export class SystemCalls {
  readonly #guest: Guest;
  readonly #volume: Volume;
  readonly #files: Map<number, OpenFile>;
  #nextDescriptor = RESERVED_DESCRIPTORS;

  /** Worker threads share their main thread's file descriptors. */
  constructor(guest: Guest) {
    const ofMainThread = guest.mainThread === guest ? undefined : systemCallsOf(guest.mainThread);
    this.#guest = guest;
    this.#volume = new Volume(guest, (number) => this.#isOpenOnMachine(number), ofMainThread && ofMainThread.#volume);
    this.#files = ofMainThread === undefined ? new Map() : ofMainThread.#files;
    guest.descriptors.files = this.#files;
  }

  /** Starts a system call. Returns the fault that hits it, if any. */
  #announce(call: FileCall, written?: Uint8Array): FileCallFault | undefined {
    if (this.#guest.isDead) throw new ProcessEnded();
    return this.#guest.listener.onFileCall?.(call, written);
  }

  /** Starts a system call, and throws if a fault makes it fail. */
  #begin(syscall: string, name: Path, details: Pick<FileCall, 'dest' | 'isWriting'> = {}): void {
    const call = { syscall, path: textOf(name), ...details };
    const fault = this.#announce(call);
    if (fault !== undefined) throw injectedError(call, fault);
  }

  /** Starts a system call on an open file. Throws EBADF if the descriptor is not open. */
  #beginOn(syscall: string, descriptor: number): OpenFile {
    const file = this.#files.get(descriptor);
    if (file === undefined) throw fileError('EBADF', syscall);
    this.#begin(syscall, file.path);
    if (syscall !== 'close') file.listener?.onUse();
    return file;
  }

  // Opening and closing.

  open(name: Path, flags: number, mode = 0o666): number {
    const text = textOf(name);
    const isWriting = (flags & ACCESS_MODES) !== O_RDONLY;
    this.#begin('open', text, { isWriting });
    const fail = (code: string): Error => fileError(code, 'open', { path: text });
    if (this.#guest.descriptors.areUsedUp) throw fail('EMFILE');
    const followsLinks = (flags & O_NOFOLLOW) === 0 && (flags & O_EXCL) === 0;
    let number = this.#volume.find('open', text, followsLinks);
    if (number === undefined) {
      if ((flags & O_CREAT) === 0) throw fail('ENOENT');
      number = this.#volume.create('open', text, 'file', mode & ~this.#guest.mainThread.umask);
    } else {
      const { type, mode: permissions } = this.#volume.inode(number)!;
      if ((flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0) throw fail('EEXIST');
      if (type === 'link') throw fail('ELOOP');
      if (type === 'socket') throw fail('ENXIO');
      if (type === 'directory' && isWriting) throw fail('EISDIR');
      if (type !== 'directory' && (flags & O_DIRECTORY) !== 0) throw fail('ENOTDIR');
      if (number < 0 && isWriting) number = this.#volume.own('open', text);
      if (number < 0 && isWriting) throw fail('EROFS');
      const needed = (isWriting ? W_OK : 0) | ((flags & ACCESS_MODES) === O_WRONLY ? 0 : R_OK);
      if (((permissions >> 6) & needed) !== needed) throw fail('EACCES');
      if ((flags & O_TRUNC) !== 0 && isWriting && this.#volume.length(number) > 0) {
        this.#volume.truncate(number, 0);
        this.#guest.listener.files?.onTruncated();
      }
    }
    do this.#nextDescriptor += 1;
    while (this.#files.has(this.#nextDescriptor));
    const inode = this.#volume.inode(number)!;
    const seenSyncFailures = this.#volume.countFailedSyncs(number);
    this.#files.set(this.#nextDescriptor, { path: text, number, inode, flags, position: 0, seenSyncFailures });
    return this.#nextDescriptor;
  }

  /** Captures the stack trace of an `open` call. Returns an empty string if this run skips such traces. */
  stackOfOpen(): string {
    return stackUnlessSkipped(this.#guest.probe, 'file-stack');
  }

  /** Reports a newly opened file to `onFileOpen`, with the stack trace of the call that opened it. */
  announceOpen(descriptor: number, stack: string): void {
    const file = this.#files.get(descriptor);
    if (file === undefined) return;
    file.listener?.onReplaced();
    file.listener = this.#guest.listener.onFileOpen?.(file.path, stack);
  }

  /** Whether the descriptor refers to an open file. Standard streams only count if they are redirected to one. */
  isOpen(descriptor: number): boolean {
    return this.#files.has(descriptor);
  }

  /** Shares one of the parent's open files with this process, including its position. Does nothing if it isn't open. */
  inherit(descriptor: number, parent: SystemCalls, ofParent: number): void {
    const file = parent.#files.get(ofParent);
    if (file !== undefined) this.#files.set(descriptor, file);
  }

  /** Opens a file and returns the native handle that Node's `FileHandle` class expects. */
  openFileHandle(name: Path, flags: number, mode: number): object {
    const fd = this.open(name, flags, mode);
    return {
      fd,
      getAsyncId: () => 0,
      close: async () => this.close(fd),
      closeSync: () => this.close(fd),
      releaseFD: () => fd,
    };
  }

  close(descriptor: number): void {
    this.#beginOn('close', descriptor).listener?.onClose();
    this.#files.delete(descriptor);
  }

  // Reading and writing.

  #read(descriptor: number, target: Uint8Array, position: number | bigint | null): number {
    if (descriptor === 0) return readInput(this.#guest, target);
    const file = this.#beginOn('read', descriptor);
    if ((file.flags & ACCESS_MODES) === O_WRONLY) throw fileError('EBADF', 'read');
    if (file.inode.type === 'directory') throw fileError('EISDIR', 'read');
    const isPositioned = position !== null && position >= 0;
    const offset = isPositioned ? Number(position) : file.position;
    const bytes = this.#volume.read(file.number, offset, target.length);
    // Don't report reads of real files (negative inode numbers), which are just the project's code.
    if (file.number >= 0) this.#guest.listener.files?.onRead(bytes, offset);
    target.set(bytes);
    if (!isPositioned) file.position += bytes.length;
    return bytes.length;
  }

  #write(descriptor: number, bytes: Uint8Array, position: number | bigint | null): number {
    if ((descriptor === 1 || descriptor === 2) && !this.isOpen(descriptor)) {
      writeOutput(this.#guest, descriptor, bytes, this.#guest.mainThread);
      return bytes.length;
    }
    const file = this.#files.get(descriptor);
    if (file === undefined || (file.flags & ACCESS_MODES) === O_RDONLY) throw fileError('EBADF', 'write');
    const fileBytes = this.#volume.length(file.number);
    const isAppending = (file.flags & O_APPEND) !== 0;
    const isPositioned = typeof position === 'number' && position >= 0 && !isAppending;
    if (isAppending) file.position = fileBytes;
    const offset = isPositioned ? position : file.position;
    const call = { syscall: 'write', path: file.path, bytes: bytes.length, place: { offset, fileBytes } };
    const fault = this.#announce(call, bytes);
    if (fault !== undefined && fault.fittingBytes === undefined) throw injectedError(call, fault);
    file.listener?.onUse();
    const length = this.#volume.write(file.number, offset, bytes.subarray(0, fault?.fittingBytes));
    this.#guest.listener.files?.onWritten(length);
    if (!isPositioned) file.position += length;
    if ((file.flags & O_SYNC) === O_SYNC) this.fsync(descriptor);
    else if ((file.flags & O_DSYNC) !== 0) this.fdatasync(descriptor);
    return length;
  }

  read(descriptor: number, buffer: ArrayBufferView, offset: number, length: number, position: number | bigint): number {
    return this.#read(descriptor, bytesOf(buffer).subarray(offset, offset + length), position);
  }

  readBuffers(descriptor: number, buffers: readonly ArrayBufferView[], position: number | null): number {
    const all = new Uint8Array(buffers.reduce((sum, { byteLength }) => sum + byteLength, 0));
    const length = this.#read(descriptor, all, position);
    let start = 0;
    for (const buffer of buffers) {
      bytesOf(buffer).set(all.subarray(start, Math.min(length, start + buffer.byteLength)));
      start = Math.min(length, start + buffer.byteLength);
    }
    return length;
  }

  writeBuffer(
    descriptor: number,
    buffer: ArrayBufferView,
    offset: number,
    length: number,
    position: number | null,
  ): number {
    return this.#write(descriptor, bytesOf(buffer).subarray(offset, offset + length), position);
  }

  writeBuffers(descriptor: number, buffers: readonly ArrayBufferView[], position: number | null): number {
    return this.#write(descriptor, Buffer.concat(buffers.map(bytesOf)), position);
  }

  writeString(descriptor: number, text: string, position: number | null, encoding?: BufferEncoding): number {
    return this.#write(descriptor, Buffer.from(text, encoding), position);
  }

  /** Reads a whole file. As in Node.js, this takes several system calls. */
  readFileUtf8(file: Path | number, flags: number): string {
    return this.#withFile(file, flags, 0o666, (descriptor) => this.#readAll(descriptor).toString());
  }

  writeFileUtf8(file: Path | number, text: string, flags: number, mode: number): void {
    this.#withFile(file, flags, mode, (descriptor) => this.#writeAll(descriptor, Buffer.from(text)));
  }

  #withFile<Result>(file: Path | number, flags: number, mode: number, use: (descriptor: number) => Result): Result {
    if (typeof file === 'number') return use(file);
    const descriptor = this.open(file, flags, mode);
    try {
      return use(descriptor);
    } finally {
      this.close(descriptor);
    }
  }

  #readAll(descriptor: number): Buffer {
    const parts: Uint8Array[] = [];
    for (;;) {
      const length = this.#read(descriptor, SCRATCH, null);
      if (length === 0) return Buffer.concat(parts);
      parts.push(SCRATCH.slice(0, length));
    }
  }

  #writeAll(descriptor: number, bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) at += this.#write(descriptor, bytes.subarray(at), null);
  }

  copyFile(from: Path, to: Path, mode: number): void {
    const flags = O_WRONLY | O_CREAT | O_TRUNC | ((mode & COPYFILE_EXCL) === 0 ? 0 : O_EXCL);
    try {
      const bytes = this.#withFile(from, O_RDONLY, 0, (descriptor) => this.#readAll(descriptor));
      const source = this.#volume.inodeOf('stat', textOf(from));
      // Package files only appear read-only, so make the copy writable.
      const permissions = source < 0 ? 0o644 : this.#volume.inode(source)!.mode;
      // ext4 doesn't support reflinks.
      if ((mode & COPYFILE_FICLONE_FORCE) !== 0) throw fileError('ENOTSUP', 'copyfile');
      this.#withFile(to, flags, permissions, (descriptor) => {
        if (this.#files.get(descriptor)!.inode.mode !== permissions) this.fchmod(descriptor, permissions);
        this.#writeAll(descriptor, bytes);
      });
    } catch (error) {
      const { code, cause } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      throw fileError(code, 'copyfile', { path: textOf(from), dest: textOf(to) }, cause as DiskError | undefined);
    }
  }

  ftruncate(descriptor: number, length = 0): void {
    const file = this.#beginOn('ftruncate', descriptor);
    if ((file.flags & ACCESS_MODES) === O_RDONLY) throw fileError('EINVAL', 'ftruncate');
    this.#volume.truncate(file.number, length);
  }

  /**
   * Returns before the data is durable, because virtual time can't pass during a call. To compensate, the process's
   * outgoing messages are held back until it is.
   */
  fsync(descriptor: number): void {
    this.#startSync(descriptor, 'full');
    this.#guest.syncs.blockUntilDurable();
  }

  fdatasync(descriptor: number): void {
    this.#startSync(descriptor, 'data');
    this.#guest.syncs.blockUntilDurable();
  }

  /** Like `fsync`, but calls back once the data is durable. If the sync fails, it throws instead. */
  syncLater(descriptor: number, kind: SyncKind, callBack: () => void): void {
    this.#startSync(descriptor, kind);
    const onSynced = this.#guest.listener.files?.onPostponed();
    this.#guest.syncs.whenDurable(() => {
      onSynced?.();
      callBack();
    });
  }

  /** As on Linux, a failed sync is reported once on each descriptor that had the file open at the time (fsync(2)). */
  #startSync(descriptor: number, kind: SyncKind): void {
    const file = this.#files.get(descriptor);
    if (file === undefined) throw fileError('EBADF', 'fsync');
    const fault = this.#announce({ syscall: 'fsync', path: file.path });
    file.listener?.onUse();
    this.#volume.drawSyncFailure(file.number, fault !== undefined);
    const failureCount = this.#volume.countFailedSyncs(file.number);
    if (failureCount > file.seenSyncFailures) {
      file.seenSyncFailures = failureCount;
      throw fileError('EIO', 'fsync', {}, new DiskError('EIO', 'sync', file.path));
    }
    this.#volume.writeBack(file.number, kind);
  }

  #isOpenOnMachine(number: number): boolean {
    return this.#guest.machine.guests.some((guest) =>
      [...systemCallsOf(guest).#files.values()].some((file) => file.number === number),
    );
  }

  // File metadata.

  #statusOf(number: number, inode: Inode, isBig: boolean): Float64Array | BigInt64Array {
    const size = inode.type === 'file' ? this.#volume.length(number) : (inode.target?.length ?? BLOCK_BYTES);
    const { accessedMillis, modifiedMillis, changedMillis, createdMillis } = inode;
    const values = [
      1, // The device.
      TYPE_BITS[inode.type] | inode.mode,
      this.#volume.countNames(number),
      USER_ID, // The user and the group.
      USER_ID,
      0,
      BLOCK_BYTES,
      number < 0 ? FIRST_REAL_INODE - number : number,
      size,
      Math.ceil(size / BLOCK_BYTES) * (BLOCK_BYTES / 512),
      ...[accessedMillis, modifiedMillis, changedMillis, createdMillis].flatMap((millis) => {
        const seconds = Math.floor(millis / 1_000);
        return [seconds, Math.round((millis - seconds * 1_000) * 1e6)];
      }),
    ];
    return isBig ? BigInt64Array.from(values, BigInt) : Float64Array.from(values);
  }

  #status(syscall: 'stat' | 'lstat', name: Path, isBig: boolean, throwsIfNone: boolean): object | undefined {
    const text = textOf(name);
    this.#begin(syscall, text);
    try {
      const number = this.#volume.inodeOf(syscall, text, syscall === 'stat');
      return this.#statusOf(number, this.#volume.inode(number)!, isBig);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (!throwsIfNone && (code === 'ENOENT' || code === 'ENOTDIR')) return undefined;
      throw error;
    }
  }

  stat(name: Path, isBig: boolean, _request?: undefined, throwsIfNone = true): object | undefined {
    return this.#status('stat', name, isBig, throwsIfNone);
  }

  lstat(name: Path, isBig: boolean, _request?: undefined, throwsIfNone = true): object | undefined {
    return this.#status('lstat', name, isBig, throwsIfNone);
  }

  fstat(descriptor: number, isBig: boolean, _request?: undefined, returnsIfNone = false): object | undefined {
    if (STANDARD_STREAMS.has(descriptor)) return this.#statusOf(0, STANDARD_STREAM, isBig);
    if (returnsIfNone && !this.#files.has(descriptor)) return undefined;
    const { number, inode } = this.#beginOn('fstat', descriptor);
    return this.#statusOf(number, this.#volume.inode(number) ?? inode, isBig);
  }

  /** Reports a 1 TB disk that only a fault can fill. */
  statfs(name: Path, isBig: boolean): Float64Array | BigInt64Array {
    this.#begin('statfs', name);
    this.#volume.inodeOf('statfs', textOf(name));
    const blocks = 2 ** 40 / BLOCK_BYTES;
    const free = Math.min(blocks, Math.floor(this.#guest.use(({ disk }) => disk.freeBytes()) / BLOCK_BYTES));
    const values = [EXT4_TYPE, BLOCK_BYTES, BLOCK_BYTES, blocks, free, free, blocks, blocks];
    return isBig ? BigInt64Array.from(values, BigInt) : Float64Array.from(values);
  }

  /** Returns 1 for a directory, 0 for a file, or a negative number if the path doesn't exist. */
  internalModuleStat(...args: unknown[]): number {
    const number = this.#volume.find('stat', textOf(args.at(-1) as Path));
    if (number === undefined) return -2;
    return this.#volume.inode(number)?.type === 'directory' ? 1 : 0;
  }

  existsSync(name: Path): boolean {
    try {
      return this.#status('stat', name, false, false) !== undefined;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ELOOP') return false;
      throw error;
    }
  }

  access(name: Path, given: number | null | undefined): void {
    const mode = given ?? 0;
    const text = textOf(name);
    this.#begin('access', text);
    const inode = this.#volume.inode(this.#volume.inodeOf('access', text))!;
    if (((inode.mode >> 6) & mode) !== mode) throw fileError('EACCES', 'access', { path: text });
  }

  // Directory operations.

  rename(from: Path, to: Path): void {
    this.#begin('rename', from, { dest: textOf(to) });
    this.#volume.rename(textOf(from), textOf(to));
    const number = this.#volume.find('rename', textOf(to), false);
    for (const file of this.#files.values()) if (file.number === number) file.path = textOf(to);
  }

  link(from: Path, to: Path): void {
    this.#begin('link', from, { dest: textOf(to) });
    this.#volume.link(textOf(from), textOf(to));
  }

  symlink(target: Path, name: Path): void {
    this.#begin('symlink', name);
    this.#volume.create('symlink', textOf(name), 'link', 0o777, textOf(target));
  }

  bind(name: string): undefined {
    this.#begin('bind', name);
    this.#volume.create('bind', name, 'socket', 0o777 & ~this.#guest.mainThread.umask);
  }

  readlink(name: Path, encoding?: Encoding): string | Buffer {
    this.#begin('readlink', name);
    const inode = this.#volume.inode(this.#volume.inodeOf('readlink', textOf(name), false));
    if (inode?.target === undefined) throw fileError('EINVAL', 'readlink', { path: textOf(name) });
    return encodeName(inode.target, encoding);
  }

  realpath(name: Path, encoding?: Encoding): string | Buffer {
    this.#begin('realpath', name);
    return encodeName(this.#volume.realPath(textOf(name)), encoding);
  }

  unlink(name: Path): void {
    this.#begin('unlink', name);
    this.#volume.remove('unlink', textOf(name));
  }

  rmdir(name: Path): void {
    this.#begin('rmdir', name);
    this.#volume.remove('rmdir', textOf(name));
  }

  /** Removes a file, or a directory with everything in it. */
  rmSync(name: Path, _maxRetries: number, isRecursive: boolean): void {
    const text = textOf(name);
    const number = this.#volume.find('rm', text, false);
    if (number === undefined) return;
    if (this.#volume.inode(number)?.type !== 'directory') return this.unlink(text);
    if (!isRecursive) {
      const error = new Error(`Path is a directory: rm returned EISDIR (is a directory) ${text}`);
      throw Object.assign(error, { name: 'SystemError', code: 'ERR_FS_EISDIR', path: text, syscall: 'rm' });
    }
    for (const child of this.#volume.list(text)) this.rmSync(path.join(text, child), 0, true);
    this.rmdir(text);
  }

  /** Creates a directory. In recursive mode, returns the first directory that had to be created. */
  mkdir(name: Path, mode: number, isRecursive: boolean): string | undefined {
    const text = textOf(name);
    const number = this.#volume.find('mkdir', text);
    this.#begin('mkdir', text, { isWriting: number === undefined });
    if (!isRecursive) {
      this.#volume.create('mkdir', text, 'directory', mode & ~this.#guest.mainThread.umask);
      return undefined;
    }
    if (number !== undefined) {
      if (this.#volume.inode(number)?.type === 'directory') return undefined;
      throw fileError('EEXIST', 'mkdir', { path: text });
    }
    const parent = path.dirname(text);
    // The working directory was removed.
    if (parent === text) throw fileError('ENOENT', 'mkdir', { path: text });
    const first = this.mkdir(parent, mode, true);
    this.#volume.create('mkdir', text, 'directory', mode & ~this.#guest.mainThread.umask);
    return first ?? text;
  }

  mkdtemp(prefix: Path, encoding?: Encoding): string | Buffer {
    const end = ((this.#guest.randomUint32() % MAX_TEMPORARY_NAMES) + MAX_TEMPORARY_NAMES).toString(36).slice(-6);
    const name = textOf(prefix) + end;
    this.#begin('mkdtemp', name);
    this.#volume.create('mkdtemp', name, 'directory', 0o700);
    return encodeName(name, encoding);
  }

  /** Returns the names of a directory's entries, along with their types if `withTypes` is set. */
  readdir(name: Path, encoding: Encoding, withTypes: boolean): unknown[] {
    const text = textOf(name);
    this.#begin('scandir', text);
    const children = this.#volume.list(text);
    const names = children.map((child) => encodeName(child, encoding));
    if (!withTypes) return names;
    const types = children.map((child) => {
      const number = this.#volume.inodeOf('lstat', path.join(text, child), false);
      return ENTRY_TYPES[this.#volume.inode(number)!.type];
    });
    return [names, types];
  }

  /** Lists a whole tree (Node.js 26). With `withTypes`, also returns the directories and their entry counts. */
  readdirRecursive(name: Path, encoding: Encoding, withTypes: boolean): unknown[] {
    const names: unknown[] = [];
    const types: number[] = [];
    const counts: number[] = [];
    const directories = [''];
    for (const directory of directories) {
      const text = directory === '' ? textOf(name) : path.join(textOf(name), directory);
      const [children, childTypes] = this.readdir(text, 'utf8', true) as [string[], number[]];
      for (const [at, child] of children.entries()) {
        const relative = path.join(directory, child);
        names.push(encodeName(withTypes ? child : relative, encoding));
        types.push(childTypes[at]!);
        if (this.internalModuleStat(path.join(text, child)) === 1) directories.push(relative);
      }
      counts.push(children.length);
    }
    return withTypes ? [names, types, counts, directories.map((each) => encodeName(each, encoding))] : names;
  }

  /**
   * Reports changes to a file or directory until the returned function is called. For a directory, `changed` is the
   * name of the affected entry.
   */
  watch(name: Path, report: (type: ChangeType, changed?: string) => void): () => void {
    const text = textOf(name);
    this.#begin('watch', text);
    let watched = this.#volume.inodeOf('watch', text);
    const listener = ({ type, directory, name: changed, inode }: FileChange): void => {
      if (this.#guest.isDead) return;
      // A project file moves to a new inode on the simulated disk when it is first modified.
      if (watched < 0) watched = this.#volume.find('watch', text) ?? watched;
      if (inode === watched) report(type);
      else if (directory === watched) report(type, changed);
    };
    const { listeners } = sharedFileStateOf(this.#guest.machine);
    const stop = (): void => void listeners.delete(listener);
    listeners.add(listener);
    this.#guest.onEnd.push(stop);
    return stop;
  }

  // Attributes. The owner of a file cannot change.

  #setAttributes(syscall: string, name: Path, attributes: Partial<Inode>, followsLinks = true): void {
    this.#begin(syscall, name);
    this.#volume.setAttributes(syscall, this.#volume.own(syscall, textOf(name), followsLinks), attributes);
  }

  chmod(name: Path, mode: number): void {
    this.#setAttributes('chmod', name, { mode: mode & 0o7777 });
  }

  fchmod(descriptor: number, mode: number): void {
    const { number } = this.#beginOn('fchmod', descriptor);
    this.#volume.setAttributes('fchmod', number, { mode: mode & 0o7777 });
  }

  utimes(name: Path, accessedSeconds: number, modifiedSeconds: number): void {
    this.#setAttributes('utime', name, timesOf(accessedSeconds, modifiedSeconds));
  }

  lutimes(name: Path, accessedSeconds: number, modifiedSeconds: number): void {
    this.#setAttributes('lutime', name, timesOf(accessedSeconds, modifiedSeconds), false);
  }

  futimes(descriptor: number, accessedSeconds: number, modifiedSeconds: number): void {
    const { number } = this.#beginOn('futime', descriptor);
    this.#volume.setAttributes('futime', number, timesOf(accessedSeconds, modifiedSeconds));
  }

  chown(name: Path, user: number, group: number): void {
    this.#begin('chown', name);
    this.#volume.inodeOf('chown', textOf(name));
    if (!keepsOwner(user, group)) throw fileError('EPERM', 'chown', { path: textOf(name) });
  }

  lchown(name: Path, user: number, group: number): void {
    this.#begin('lchown', name);
    this.#volume.inodeOf('lchown', textOf(name), false);
    if (!keepsOwner(user, group)) throw fileError('EPERM', 'lchown', { path: textOf(name) });
  }

  fchown(descriptor: number, user: number, group: number): void {
    this.#beginOn('fchown', descriptor);
    if (!keepsOwner(user, group)) throw fileError('EPERM', 'fchown');
  }
}

function injectedError({ syscall, path: name, dest }: FileCall, { code }: FileCallFault): Error {
  const paths = dest === undefined ? { path: name } : { path: name, dest };
  return fileError(code, syscall, paths, new DiskError(code, 'write', name));
}

/** Whether these user and group ids leave the owner as it is. An id of -1 means "don't change". */
function keepsOwner(...ids: readonly number[]): boolean {
  return ids.every((id) => id === USER_ID || (id | 0) === -1);
}

function timesOf(accessedSeconds: number, modifiedSeconds: number): Partial<Inode> {
  return { accessedMillis: accessedSeconds * 1_000, modifiedMillis: modifiedSeconds * 1_000 };
}
