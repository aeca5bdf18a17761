/**
 * SQLite's OS interface (https://sqlite.org/vfs.html), backed by the running process's files, clock and randomness.
 * SQLite performs the same writes and syncs as on Linux, so its journals determine what survives a crash.
 *
 * The model leaves out:
 *
 * - Waiting for a lock. No other process can run during a call, so a busy timeout expires immediately.
 * - The `-shm` file. The WAL index lives in memory shared by all processes on the machine.
 */
import path from 'node:path/posix';
import { BLOCK_BYTES } from '@barksim/sim-core/internal';
import { fs } from '../bindings/linux-modules.ts';
import { fillWithRandomBytes } from '../globals/randomness.ts';
import { wallMillis } from '../globals/virtual-date.ts';
import { currentGuest } from '../guest/current-guest.ts';
import * as code from './codes.ts';
import { FileLocks } from './file-locks.ts';
import type { Pointer, Signature, SqliteWasm } from './sqlite-wasm.ts';

const MAX_PATH_BYTES = 512;
/** The Unix epoch as a Julian day, in milliseconds. */
const UNIX_EPOCH_MILLIS = 210_866_760_000_000n;

const JOURNALS = code.OPEN_MAIN_JOURNAL | code.OPEN_SUPER_JOURNAL | code.OPEN_WAL;

/** State shared by all connections to a file. */
interface SharedFile {
  readonly locks: Set<FileLocks>;
  /** The memory regions of the file's WAL index. */
  readonly regions: Pointer[];
}

export interface OpenFile {
  readonly descriptor: number;
  readonly locks: FileLocks;
  readonly regions: Pointer[];
  /** Whether the connection has run `PRAGMA synchronous = …`. */
  hasSynchronousSetting: boolean;
  /** For a new journal or WAL, the directory that its first sync has to sync too. */
  unsyncedDirectory: string | undefined;
}

/** A C struct member: either a number, or a function and the result code it returns if a system call fails. */
type Member = number | readonly [signature: Signature, call: (...args: any[]) => number | void, failure?: number];

export class VirtualFileSystem {
  /** The disk fault behind the last failed system call. */
  lastFault: unknown = undefined;
  /** Whether SQLite asked to sleep during the last call, because of a busy timeout. */
  hasSkippedSleep = false;
  /** The open files, keyed by `sqlite3_file` address. */
  readonly files = new Map<Pointer, OpenFile>();
  readonly #wasm: SqliteWasm;
  /** Each file's shared state, keyed by inode number. */
  readonly #shared = new Map<number, SharedFile>();
  readonly #fileMethods: Pointer;

  /** Registers the new object as the SQLite instance's default VFS. */
  constructor(wasm: SqliteWasm) {
    this.#wasm = wasm;
    this.#fileMethods = this.#createStructure(this.#describeFileMethods());
    wasm.c.sqlite3_vfs_register(this.#createStructure(this.#describeSystem()), 1);
  }

  /** Returns the members of the `sqlite3_vfs`. */
  #describeSystem(): Record<string, Member> {
    const wasm = this.#wasm;
    const exists = (name: Pointer): boolean =>
      (fs.statSync(wasm.readText(name), { throwIfNoEntry: false })?.size ?? 0) > 0;
    return {
      iVersion: 2,
      szOsFile: 4,
      mxPathname: MAX_PATH_BYTES,
      pNext: 0,
      zName: wasm.copyIn('simulated'),
      pAppData: 0,
      xOpen: ['iiiii:i', (_vfs, name, file, flags, result) => this.#open(name, file, flags, result), code.CANTOPEN],
      xDelete: ['iii:i', (_vfs, name, syncs) => this.#delete(wasm.readText(name), syncs !== 0), code.IOERR_DELETE],
      xAccess: [
        'iiii:i',
        (_vfs, name, _kind, result) => wasm.writeIntegers(result, [+exists(name)]),
        code.IOERR_ACCESS,
      ],
      xFullPathname: ['iiii:i', (_vfs, name, room, result) => this.#resolve(name, room, result), code.CANTOPEN],
      xDlOpen: 0,
      xDlError: 0,
      xDlSym: 0,
      xDlClose: 0,
      xRandomness: ['iii:i', (_vfs, length, at) => fillWithRandomBytes(wasm.heap.subarray(at, at + length)).length],
      xSleep: ['ii:i', () => void (this.hasSkippedSleep = true)],
      xCurrentTime: 0,
      xGetLastError: 0,
      xCurrentTimeInt64: ['ii:i', (_vfs, at) => this.#writeLong(at, UNIX_EPOCH_MILLIS + BigInt(wallMillis()))],
    };
  }

  /** Returns the members of the `sqlite3_io_methods`. */
  #describeFileMethods(): Record<string, Member> {
    const descriptorOf = (file: Pointer): number => this.files.get(file)!.descriptor;
    const locksOf = (file: Pointer): FileLocks => this.files.get(file)!.locks;
    const sizeOf = (file: Pointer): bigint => BigInt(fs.fstatSync(descriptorOf(file)).size);
    const read = (file: Pointer, at: Pointer, length: number, offset: bigint): number => {
      const target = this.#wasm.heap.subarray(at, at + length).fill(0);
      const count = fs.readSync(descriptorOf(file), target, 0, length, Number(offset));
      return count < length ? code.IOERR_SHORT_READ : code.OK;
    };
    const write = (file: Pointer, at: Pointer, length: number, offset: bigint): number => {
      const bytes = Buffer.from(this.#wasm.heap.subarray(at, at + length));
      // Keep going after a short write, so that the next write reports the error.
      for (let done = 0; done < length;)
        done += fs.writeSync(descriptorOf(file), bytes, done, length - done, Number(offset) + done);
      return code.OK;
    };
    return {
      iVersion: 2,
      xClose: ['i:i', (file) => this.#close(file)],
      xRead: ['iiij:i', read, code.IOERR_READ],
      xWrite: ['iiij:i', write, code.IOERR_WRITE],
      xTruncate: ['ij:i', (file, size) => fs.ftruncateSync(descriptorOf(file), Number(size)), code.IOERR_TRUNCATE],
      xSync: ['ii:i', (file) => syncFile(this.files.get(file)!), code.IOERR_FSYNC],
      xFileSize: ['ii:i', (file, result) => this.#writeLong(result, sizeOf(file)), code.IOERR_FSTAT],
      xLock: ['ii:i', (file, level) => (locksOf(file).lock(level) ? code.OK : code.BUSY)],
      xUnlock: ['ii:i', (file, level) => locksOf(file).unlock(level)],
      xCheckReservedLock: ['ii:i', (file, result) => this.#wasm.writeIntegers(result, [+locksOf(file).hasWriter])],
      xFileControl: ['iii:i', (file, operation, argument) => this.#control(file, operation, argument)],
      xSectorSize: ['i:i', () => BLOCK_BYTES],
      xDeviceCharacteristics: ['i:i', () => code.IOCAP_POWERSAFE_OVERWRITE],
      xShmMap: ['iiiii:i', (file, region, size, _grows, result) => this.#mapIndex(file, region, size, result)],
      xShmLock: ['iiii:i', (file, first, count, flags) => lockIndex(locksOf(file), first, count, flags)],
      xShmBarrier: ['i:', () => {}],
      xShmUnmap: ['ii:i', (file) => void (locksOf(file).usesIndex = false)],
    };
  }

  #createStructure(members: Readonly<Record<string, Member>>): Pointer {
    const values = Object.values(members).map((member) => {
      if (typeof member === 'number') return member;
      const [signature, call, failure = code.IOERR] = member;
      const callSystem = (...args: unknown[]): number => {
        try {
          return call(...args) ?? code.OK;
        } catch (error) {
          const { syscall, code: name, cause } = error as NodeJS.ErrnoException;
          if (syscall === undefined) throw error;
          this.lastFault = cause;
          return name === 'ENOSPC' && failure !== code.CANTOPEN ? code.FULL : failure;
        }
      };
      return this.#wasm.addFunction(signature, callSystem, () => failure);
    });
    const structure = this.#wasm.allocate(4 * values.length);
    this.#wasm.writeIntegers(structure, values);
    return structure;
  }

  #writeLong(at: Pointer, value: bigint): void {
    this.#wasm.heap.writeBigInt64LE(value, at);
  }

  #resolve(name: Pointer, room: number, result: Pointer): number {
    const given = path.resolve(currentGuest().process.cwd(), this.#wasm.readText(name));
    const bytes = Buffer.from(`${fs.existsSync(given) ? fs.realpathSync(given) : given}\0`);
    if (bytes.length > room) return code.CANTOPEN;
    this.#wasm.heap.set(bytes, result);
    return code.OK;
  }

  #open(givenName: Pointer, file: Pointer, givenFlags: number, result: Pointer): void {
    const wasm = this.#wasm;
    const guest = currentGuest();
    // Clear the methods pointer first, or SQLite would try to close the file even if opening it failed.
    wasm.writeIntegers(file, [0]);
    const name = wasm.readOptionalText(givenName) ?? `/tmp/etilqs_${guest.randomUint32().toString(16)}`;
    const { descriptor, flags } = openFile(name, givenFlags);
    if ((flags & code.OPEN_DELETEONCLOSE) !== 0) fs.unlinkSync(name);
    if (flags === (code.OPEN_MAIN_JOURNAL | code.OPEN_READWRITE))
      guest.note(() => `SQLite rolls back ${name}. This can undo a commit, unless PRAGMA synchronous is EXTRA`);
    const { ino } = fs.fstatSync(descriptor);
    const { locks, regions } = this.#shared.getOrInsert(ino, { locks: new Set(), regions: [] });
    const isNewJournal = (flags & code.OPEN_CREATE) !== 0 && (flags & JOURNALS) !== 0;
    this.files.set(file, {
      descriptor,
      locks: new FileLocks(guest, locks),
      regions,
      hasSynchronousSetting: false,
      unsyncedDirectory: isNewJournal ? path.dirname(name) : undefined,
    });
    wasm.writeIntegers(file, [this.#fileMethods]);
    if (result !== 0) wasm.writeIntegers(result, [flags]);
  }

  #close(file: Pointer): void {
    const { descriptor, locks } = this.files.get(file)!;
    this.files.delete(file);
    locks.close();
    fs.closeSync(descriptor);
  }

  #delete(name: string, syncsDirectory: boolean): number {
    if (fs.statSync(name, { throwIfNoEntry: false }) === undefined) return code.IOERR_DELETE_NOENT;
    fs.unlinkSync(name);
    if (syncsDirectory) syncDirectory(path.dirname(name));
    return code.OK;
  }

  /** Implements `xFileControl`, only to notice when the program sets `PRAGMA synchronous`. */
  #control(file: Pointer, operation: number, argument: Pointer): number {
    const wasm = this.#wasm;
    const isSetting = operation === code.FCNTL_PRAGMA && wasm.readInteger(argument + 8) !== 0;
    if (isSetting && /^synchronous$/i.test(wasm.readText(wasm.readInteger(argument + 4))))
      this.files.get(file)!.hasSynchronousSetting = true;
    return code.NOTFOUND;
  }

  #mapIndex(file: Pointer, region: number, size: number, result: Pointer): void {
    const { locks, regions } = this.files.get(file)!;
    // The first connection rebuilds the index from the log.
    if (!locks.usesIndex && !locks.others.some((other) => other.usesIndex))
      for (const stale of regions.splice(0)) this.#wasm.c.sqlite3_free(stale);
    locks.usesIndex = true;
    while (regions.length <= region) regions.push(this.#wasm.allocate(size));
    this.#wasm.writeIntegers(result, [regions[region]!]);
  }
}

/** Opens a file, falling back to read-only if it isn't writable. Returns the descriptor and the effective flags. */
function openFile(name: string, flags: number): { readonly descriptor: number; readonly flags: number } {
  const { O_CREAT, O_RDONLY, O_RDWR } = fs.constants;
  if ((flags & code.OPEN_READWRITE) === 0) return { descriptor: fs.openSync(name, O_RDONLY), flags };
  try {
    return { descriptor: fs.openSync(name, O_RDWR | ((flags & code.OPEN_CREATE) === 0 ? 0 : O_CREAT), 0o644), flags };
  } catch (error) {
    if (!['EACCES', 'EROFS'].includes((error as NodeJS.ErrnoException).code!)) throw error;
    return openFile(name, (flags & ~(code.OPEN_READWRITE | code.OPEN_CREATE)) | code.OPEN_READONLY);
  }
}

function lockIndex(locks: FileLocks, first: number, count: number, flags: number): number {
  const slots = ((1 << count) - 1) << first;
  if ((flags & code.SHM_UNLOCK) !== 0) locks.unlockSlots(slots);
  else if (!locks.lockSlots(slots, (flags & code.SHM_EXCLUSIVE) !== 0)) return code.BUSY;
  return code.OK;
}

/** Syncs a file, and the name of a new journal. Like `unixSync` in SQLite, ignores a failure to sync the name. */
function syncFile(file: OpenFile): void {
  fs.fsyncSync(file.descriptor);
  const { unsyncedDirectory } = file;
  file.unsyncedDirectory = undefined;
  try {
    if (unsyncedDirectory !== undefined) syncDirectory(unsyncedDirectory);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
  }
}

function syncDirectory(name: string): void {
  const directory = fs.openSync(name, 'r');
  try {
    fs.fsyncSync(directory);
  } finally {
    fs.closeSync(directory);
  }
}
