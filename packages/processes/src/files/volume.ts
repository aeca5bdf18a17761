/**
 * A simulated machine's file system, stored on its node's disk. File contents and directory entries are only guaranteed
 * to survive a power loss once they have been synced.
 *
 * All directory entries are stored in a single value on disk, called a cell. Cell writes are atomic, so renames are
 * too. `entry-journal.ts` decides which changes a sync saves, and `docs/reference/disk-contract.md` has the rules.
 *
 * The disk is a copy-on-write overlay on top of the project's real files (see `project.ts`).
 */
import path from 'node:path';
import { DiskError, type Cell, type Disk, type File } from '@barksim/sim-core';
import type { PageCache } from '@barksim/sim-core/internal';
import { fileError } from '../errors/system-error.ts';
import type { GuestMachine } from '../guest/guest-machine.ts';
import type { Guest } from '../guest/guest.ts';
import { WORKING_DIRECTORY } from '../guest/project.ts';
import { memoize } from '../memoize.ts';
import { isInside } from '../paths/paths.ts';
import { journalOf, type EntryChange } from './entry-journal.ts';
import { describeChange, findChangedEntries, type FileChange } from './file-changes.ts';
import {
  fileOfInode,
  findFileInode,
  inodeOfFile,
  TABLE_CELL,
  type FileType,
  type Inode,
  type Table,
} from './volume-format.ts';

/** Maximum number of symbolic links in a path, as in Linux. */
const MAX_LINKS = 40;

/** A path with its symbolic links resolved, and its inode number if it exists. */
interface Place {
  readonly path: string;
  readonly inode: number | undefined;
}

/** The inodes and paths that a change affects. */
type Subject = Pick<EntryChange, 'inodes' | 'paths'>;

/** `fsync` and `O_SYNC` ask for a `full` sync, and `fdatasync` and `O_DSYNC` for a `data` sync. */
export type SyncKind = 'full' | 'data';

/** How old real files appear to be when a run starts. Their actual timestamps differ between checkouts. */
const PROJECT_AGE_MILLIS = 24 * 60 * 60 * 1_000;

export function timesAt(millis: number): Omit<Inode, 'type' | 'mode'> {
  return { accessedMillis: millis, modifiedMillis: millis, changedMillis: millis, createdMillis: millis };
}

function createTable(millis: number): Table {
  const directory: Inode = { type: 'directory', mode: 0o755, ...timesAt(millis) };
  return {
    version: 0,
    nextInode: 4,
    inodes: { 1: directory, 2: directory, 3: directory },
    names: { '/': 1, [WORKING_DIRECTORY]: 2, '/tmp': 3 },
  };
}

/**
 * The value on the simulated disk that holds the file system's metadata. The module loader reads it with `peek`, which
 * isn't affected by disk faults.
 */
type SimulatedCell = Cell<unknown> & { peek(): Table | undefined };

function isRemoved(file: string, { removed }: Table): boolean {
  return removed?.some((each) => isInside(file, each)) === true;
}

function peekTable(guest: Guest): Table | undefined {
  return guest.use(({ disk }) => {
    try {
      return disk.cellNames().includes(TABLE_CELL) ? (disk.cell(TABLE_CELL) as SimulatedCell).peek() : undefined;
    } catch (error) {
      // Let the program start anyway. It will see the error on its first system call.
      if (error instanceof DiskError) return undefined;
      throw error;
    }
  });
}

/** Whether the machine has changed any files. If not, the loader can skip `findChange`. */
export function hasChanges(guest: Guest): boolean {
  return peekTable(guest) !== undefined;
}

/** Whether the simulated disk has any symbolic links. Doesn't count as a system call. */
export function hasLinks(guest: Guest): boolean {
  return Object.values(peekTable(guest)?.inodes ?? {}).some(({ type }) => type === 'link');
}

/** Tells the loader whether a file was written or removed in the simulation. Doesn't count as a system call. */
export function findChange(guest: Guest, file: string): 'written' | 'removed' | undefined {
  const table = peekTable(guest);
  if (table === undefined) return undefined;
  if (findFileInode(table, file) !== undefined) return 'written';
  return isRemoved(file, table) ? 'removed' : undefined;
}

/** The in-memory file system state that all of a machine's processes share. */
class SharedFileState {
  /** When each inode was last written. These times are saved to disk with the next metadata change. */
  readonly writtenMillis = new Map<number, number>();
  /** Inodes that may have been unlinked but still take up disk space. Undefined until the first sync. */
  unnamed: Set<number> | undefined = undefined;
  /** How many syncs of each inode have failed. */
  readonly failedSyncCounts = new Map<number, number>();
  /** Listeners that are notified of every change to a file or directory. */
  readonly listeners = new Set<(change: FileChange) => void>();
}

export const sharedFileStateOf = memoize((_machine: GuestMachine) => new SharedFileState(), new WeakMap());

export class Volume {
  readonly #guest: Guest;
  readonly #shared: SharedFileState;
  readonly #pageCache: PageCache;
  readonly #isOpen: (inode: number) => boolean;
  /** The real files that the process has used. Their inodes are -1, -2 and so on. */
  readonly #packageFiles: string[];
  /** The timestamp of the real files and the initial directories. */
  readonly #installedMillis: number;
  readonly #firstTable: Table;

  /** `isOpen` says whether any process has an inode open. For a worker thread, pass its main thread's volume. */
  constructor(guest: Guest, isOpen: (inode: number) => boolean, ofMainThread?: Volume) {
    this.#guest = guest;
    this.#isOpen = isOpen;
    this.#shared = sharedFileStateOf(guest.machine);
    this.#pageCache = guest.probe.usePageCache();
    // A program that stops when a sync fails is correct, so its next process must not read the lost data.
    if (ofMainThread === undefined) this.#pageCache.evictLostData();
    this.#packageFiles = ofMainThread === undefined ? [] : ofMainThread.#packageFiles;
    this.#installedMillis = Math.max(0, guest.clock.startMillis - PROJECT_AGE_MILLIS);
    this.#firstTable = createTable(this.#installedMillis);
  }

  /** Accesses the disk, and converts disk errors to the system call errors that Linux would report. */
  #use<Result>(syscall: string, name: string | undefined, call: (disk: Disk) => Result): Result {
    const outcome = this.#guest.use(({ disk }) => {
      try {
        return { result: call(disk) };
      } catch (error) {
        if (error instanceof DiskError) return { error };
        throw error;
      }
    });
    if ('result' in outcome) return outcome.result;
    const code = outcome.error.code === 'ENOSPC' ? 'ENOSPC' : 'EIO';
    throw fileError(code, syscall, name === undefined ? {} : { path: name }, outcome.error);
  }

  #table(syscall: string, name?: string): Table {
    return this.#use(syscall, name, (disk) => disk.cell<Table>(TABLE_CELL).read() ?? this.#firstTable);
  }

  /** Saves the metadata, along with the times of the latest writes, and tells the watchers. */
  #save(syscall: string, name: string, table: Table, subject: Subject): void {
    const inodes = { ...table.inodes };
    for (const [inode, modifiedMillis] of this.#shared.writtenMillis)
      if (inodes[inode] !== undefined)
        inodes[inode] = { ...inodes[inode], modifiedMillis, changedMillis: modifiedMillis };
    const before = this.#table(syscall, name);
    this.#use(syscall, name, (disk) => this.#writeTable(disk, before, { ...table, inodes }, subject));
    this.#shared.writtenMillis.clear();
    if (this.#shared.listeners.size > 0 && before.names !== table.names)
      this.#report(findChangedEntries(before.names, table.names));
  }

  #writeTable(disk: Disk, before: Table, table: Table, { inodes, paths }: Subject): void {
    const after = { ...table, version: before.version + 1 };
    disk.cell<Table>(TABLE_CELL).write(after);
    const directories = paths.map((each) => before.names[path.posix.dirname(each)]!);
    journalOf(this.#pageCache).add({ before, after, inodes, paths, directories });
  }

  /** Deletes an inode from the table if its last link has been removed. */
  #dropIfUnlinked(table: Table, inode: number | undefined): Table {
    if (inode === undefined || Object.values(table.names).includes(inode)) return table;
    this.#shared.unnamed?.add(inode);
    const { [inode]: _removed, ...inodes } = table.inodes;
    return { ...table, inodes };
  }

  /** Returns a number for a new inode. It skips files whose data survived a crash although their names didn't. */
  #findFreeInode(syscall: string, name: string, table: Table): number {
    const isTaken = (inode: number): boolean =>
      this.#use(syscall, name, (disk) => disk.file(fileOfInode(inode)).length > 0);
    let inode = table.nextInode;
    while (isTaken(inode)) inode += 1;
    return inode;
  }

  #report(changes: readonly FileChange[]): void {
    for (const change of changes) for (const listener of this.#shared.listeners) listener(change);
  }

  #reportContent(inode: number): void {
    if (this.#shared.listeners.size === 0) return;
    const { names } = this.#table('stat');
    const files = Object.keys(names).filter((file) => names[file] === inode);
    this.#report(files.map((file) => describeChange('change', file, names)));
  }

  #nowMillis(): number {
    return this.#guest.clock.wallMicros() / 1_000;
  }

  // Directory operations.

  /** Resolves the symbolic links in a path. Throws ENOTDIR if an intermediate component is a file. */
  #locate(syscall: string, name: string, table: Table, followsLast = true): Place {
    const { names, inodes } = table;
    let at = '/';
    let linkCount = 0;
    const rest = path.posix.resolve(this.#guest.workingDirectory, name).split('/').filter(Boolean);
    for (let part = rest.shift(); part !== undefined; part = rest.shift()) {
      const next = at === '/' ? `/${part}` : `${at}/${part}`;
      const inode = inodes[names[next] ?? 0];
      const isLast = rest.length === 0;
      if (inode?.target !== undefined && (!isLast || followsLast)) {
        linkCount += 1;
        if (linkCount > MAX_LINKS) throw fileError('ELOOP', syscall, { path: name });
        rest.unshift(...path.posix.resolve(at, inode.target).split('/').filter(Boolean));
        at = '/';
        continue;
      }
      if (inode?.type === 'file' && !isLast) throw fileError('ENOTDIR', syscall, { path: name });
      at = next;
    }
    return { path: at, inode: names[at] ?? this.#findPackageFile(at, table) };
  }

  #findPackageFile(file: string, table: Table): number | undefined {
    if (isRemoved(file, table)) return undefined;
    const known = this.#packageFiles.indexOf(file);
    if (known >= 0) return -1 - known;
    return this.#guest.project.lookUp(file) ? -this.#packageFiles.push(file) : undefined;
  }

  /**
   * Returns a path's inode number. If it is a writable project file, it is first copied to the simulated disk, so that
   * writes never touch the real file.
   */
  own(syscall: string, name: string, followsLast = true): number {
    const table = this.#table(syscall, name);
    const { path: file, inode } = this.#locate(syscall, name, table, followsLast);
    if (inode === undefined) throw fileError('ENOENT', syscall, { path: name });
    if (inode > 0 || !this.#guest.project.isWritable(file)) return inode;
    const original = this.inode(inode)!;
    const copy = this.#findFreeInode(syscall, name, table);
    const bytes = original.type === 'file' ? this.read(inode, 0, Infinity) : undefined;
    this.#use(syscall, name, (disk) => {
      if (bytes !== undefined) {
        disk.file(fileOfInode(copy)).write(0, bytes);
        // The original was durable, so a crash must never preserve the copy's directory entry but lose its data.
        this.#pageCache.writeBackFile(fileOfInode(copy));
        disk.barrier();
      }
      const inodes = { ...table.inodes, [copy]: original };
      const withCopy = { ...table, nextInode: copy + 1, inodes, names: { ...table.names, [file]: copy } };
      this.#writeTable(disk, table, withCopy, { inodes: [copy], paths: [file] });
    });
    return copy;
  }

  /** Replaces a project file or directory tree with a copy, so that it can be renamed or removed. */
  #detach(syscall: string, name: string): void {
    const { project } = this.#guest;
    const before = this.#table(syscall, name);
    const { path: file } = this.#locate(syscall, name, before, false);
    if (!project.isWritable(file) || isRemoved(file, before) || !project.has(file)) return;
    this.own(syscall, file, false);
    for (const child of project.list(file)) this.#detach(syscall, `${file}/${child}`);
    const table = this.#table(syscall, name);
    const removed = [...(table.removed ?? []), file];
    this.#save(syscall, name, { ...table, removed }, { inodes: [], paths: [file] });
  }

  /** Makes the parent directory writable if it is one of the project's real directories. */
  #ownParent(syscall: string, name: string): void {
    const table = this.#table(syscall, name);
    const parent = path.posix.dirname(this.#locate(syscall, name, table, false).path);
    if (table.names[parent] === undefined && this.#findPackageFile(parent, table) !== undefined)
      this.own(syscall, parent);
  }

  /** Returns a path's inode number, or undefined if the path doesn't exist. */
  find(syscall: string, name: string, followsLast = true): number | undefined {
    return this.#locate(syscall, name, this.#table(syscall, name), followsLast).inode;
  }

  /** Like `find`, but throws ENOENT if the path doesn't exist. */
  inodeOf(syscall: string, name: string, followsLast = true): number {
    const inode = this.find(syscall, name, followsLast);
    if (inode === undefined) throw fileError('ENOENT', syscall, { path: name });
    return inode;
  }

  realPath(name: string): string {
    const place = this.#locate('realpath', name, this.#table('realpath', name));
    if (place.inode === undefined) throw fileError('ENOENT', 'realpath', { path: name });
    return place.path;
  }

  /** Returns an inode's metadata, or undefined if its last link has been removed. */
  inode(number: number): Inode | undefined {
    const packageFile = this.#packageFiles[-1 - number];
    if (packageFile !== undefined) {
      const isDirectory = this.#guest.project.statusOf(packageFile)!.isDirectory();
      const fileMode = this.#guest.project.isWritable(packageFile) ? 0o644 : 0o444;
      const times = timesAt(this.#installedMillis);
      return { type: isDirectory ? 'directory' : 'file', mode: isDirectory ? 0o755 : fileMode, ...times };
    }
    const inode = this.#table('stat').inodes[number];
    const modifiedMillis = this.#shared.writtenMillis.get(number);
    if (inode === undefined || modifiedMillis === undefined) return inode;
    return { ...inode, modifiedMillis, changedMillis: modifiedMillis };
  }

  countNames(number: number): number {
    return Math.max(1, Object.values(this.#table('stat').names).filter((inode) => inode === number).length);
  }

  /** Creates a file, directory or symbolic link, and returns its inode number. */
  create(syscall: string, name: string, type: FileType, mode: number, target?: string): number {
    this.#ownParent(syscall, name);
    const table = this.#table(syscall, name);
    const place = this.#locate(syscall, name, table, type === 'file');
    if (place.inode !== undefined)
      throw fileError('EEXIST', syscall, target === undefined ? { path: name } : { path: target, dest: name });
    this.#checkParent(syscall, name, place.path, table);
    const inode = { type, mode, ...timesAt(this.#nowMillis()), ...(target === undefined ? {} : { target }) };
    const number = this.#findFreeInode(syscall, name, table);
    const inodes = { ...table.inodes, [number]: inode };
    const names = { ...table.names, [place.path]: number };
    this.#save(
      syscall,
      name,
      { ...table, nextInode: number + 1, inodes, names },
      { inodes: [number], paths: [place.path] },
    );
    return number;
  }

  #checkParent(syscall: string, name: string, target: string, table: Table): void {
    const parent = this.#locate(syscall, path.posix.dirname(target), table).inode;
    if (parent === undefined) throw fileError('ENOENT', syscall, { path: name });
    const { type, mode } = this.inode(parent)!;
    if (type !== 'directory') throw fileError('ENOTDIR', syscall, { path: name });
    if ((mode & 0o200) === 0) throw fileError('EACCES', syscall, { path: name });
  }

  link(from: string, to: string): void {
    this.#detach('link', from);
    this.#ownParent('link', to);
    const table = this.#table('link', from);
    const { inode } = this.#locate('link', from, table, false);
    const target = this.#locate('link', to, table, false);
    if (inode === undefined) throw fileError('ENOENT', 'link', { path: from, dest: to });
    if (inode < 0) throw fileError('EROFS', 'link', { path: from, dest: to });
    if (table.inodes[inode]?.type === 'directory') throw fileError('EPERM', 'link', { path: from, dest: to });
    if (target.inode !== undefined) throw fileError('EEXIST', 'link', { path: from, dest: to });
    this.#checkParent('link', to, target.path, table);
    const names = { ...table.names, [target.path]: inode };
    this.#save('link', from, { ...table, names }, { inodes: [inode], paths: [target.path] });
  }

  rename(from: string, to: string): void {
    this.#detach('rename', from);
    this.#detach('rename', to);
    this.#ownParent('rename', from);
    this.#ownParent('rename', to);
    const table = this.#table('rename', from);
    const source = this.#locate('rename', from, table, false);
    const target = this.#locate('rename', to, table, false);
    const fail = (code: string): Error => fileError(code, 'rename', { path: from, dest: to });
    if (source.inode === undefined) throw fail('ENOENT');
    if (source.inode < 0 || (target.inode !== undefined && target.inode < 0)) throw fail('EROFS');
    if (source.inode === target.inode) return;
    const isDirectory = table.inodes[source.inode]?.type === 'directory';
    if (isDirectory && target.path.startsWith(`${source.path}/`)) throw fail('EINVAL');
    if (target.inode !== undefined) {
      const replacesDirectory = table.inodes[target.inode]?.type === 'directory';
      if (isDirectory !== replacesDirectory) throw fail(isDirectory ? 'ENOTDIR' : 'EISDIR');
      if (replacesDirectory && childrenOf(target.path, table.names).length > 0) throw fail('ENOTEMPTY');
    }
    this.#checkParent('rename', to, target.path, table);
    const names: Record<string, number> = {};
    for (const [name, inode] of Object.entries(table.names)) {
      const isMoved = name === source.path || name.startsWith(`${source.path}/`);
      if (isMoved) names[target.path + name.slice(source.path.length)] = inode;
      else if (name !== target.path) names[name] = inode;
    }
    const inodes = target.inode === undefined ? [source.inode] : [source.inode, target.inode];
    const subject = { inodes, paths: [source.path, target.path] };
    this.#save('rename', from, this.#dropIfUnlinked({ ...table, names }, target.inode), subject);
  }

  /** Unlinks a file or removes an empty directory. */
  remove(syscall: 'unlink' | 'rmdir', name: string): void {
    const found = this.find(syscall, name, false);
    // Check this before `#detach`, which would copy the whole directory.
    if (found !== undefined && this.inode(found)?.type === 'directory' && this.list(name).length > 0)
      throw fileError(syscall === 'rmdir' ? 'ENOTEMPTY' : 'EISDIR', syscall, { path: name });
    this.#detach(syscall, name);
    this.#ownParent(syscall, name);
    const table = this.#table(syscall, name);
    const { path: target, inode } = this.#locate(syscall, name, table, false);
    if (inode === undefined) throw fileError('ENOENT', syscall, { path: name });
    if (inode < 0) throw fileError('EROFS', syscall, { path: name });
    const isDirectory = table.inodes[inode]?.type === 'directory';
    if (isDirectory !== (syscall === 'rmdir'))
      throw fileError(isDirectory ? 'EISDIR' : 'ENOTDIR', syscall, { path: name });
    const { [target]: _removed, ...names } = table.names;
    this.#save(syscall, name, this.#dropIfUnlinked({ ...table, names }, inode), { inodes: [inode], paths: [target] });
  }

  /** Returns the names in a directory, sorted. */
  list(name: string): string[] {
    const table = this.#table('scandir', name);
    const { path: directory, inode } = this.#locate('scandir', name, table);
    if (inode === undefined) throw fileError('ENOENT', 'scandir', { path: name });
    if (this.inode(inode)?.type !== 'directory') throw fileError('ENOTDIR', 'scandir', { path: name });
    const packageNames = this.#guest.project
      .list(directory)
      .filter((child) => !isRemoved(path.posix.join(directory, child), table));
    const names = childrenOf(directory, table.names).map((child) => path.posix.basename(child));
    return [...new Set([...packageNames, ...names])].sort();
  }

  setAttributes(syscall: string, number: number, attributes: Partial<Inode>): void {
    if (number < 0) throw fileError('EROFS', syscall);
    const table = this.#table(syscall);
    const inode = table.inodes[number];
    if (inode === undefined) return;
    if (attributes.modifiedMillis !== undefined) this.#shared.writtenMillis.delete(number);
    const changed = { ...inode, ...attributes, changedMillis: this.#nowMillis() };
    const inodes = { ...table.inodes, [number]: changed };
    this.#save(syscall, `inode ${number}`, { ...table, inodes }, { inodes: [number], paths: [] });
    this.#reportContent(number);
  }

  // File contents.

  #file<Result>(syscall: string, inode: number, call: (file: File) => Result): Result {
    if (inode < 0) throw fileError('EROFS', syscall);
    return this.#use(syscall, undefined, (disk) => call(disk.file(fileOfInode(inode))));
  }

  length(inode: number): number {
    const packageFile = this.#packageFiles[-1 - inode];
    if (packageFile !== undefined) return this.#guest.project.statusOf(packageFile)!.size;
    return this.#file('fstat', inode, (file) => file.length);
  }

  read(inode: number, offset: number, length: number): Uint8Array {
    const packageFile = this.#packageFiles[-1 - inode];
    if (packageFile !== undefined) return this.#guest.project.read(packageFile, offset, length);
    return this.#file('read', inode, (file) => file.read(offset, length));
  }

  /** Returns the number of bytes written, which can be fewer than requested if the disk is nearly full. */
  write(inode: number, offset: number, bytes: Uint8Array): number {
    // As ext4 does, commit pending deletions before giving up on a full disk.
    if (this.#use('write', undefined, (disk) => disk.freeBytes()) < bytes.length) this.#reclaimSpace();
    const length = this.#file('write', inode, (file) => writeWhatFits(file, offset, bytes));
    if (length < bytes.length)
      this.#guest.note(() => `the disk is full: a write stores only ${length} of ${bytes.length} bytes`);
    this.#noteWrite(inode);
    return length;
  }

  truncate(inode: number, length: number): void {
    this.#file('ftruncate', inode, (file) => file.truncate(length));
    this.#noteWrite(inode);
  }

  #noteWrite(inode: number): void {
    this.#shared.writtenMillis.set(inode, this.#nowMillis());
    this.#reportContent(inode);
  }

  // Syncs.

  /**
   * Hands the changes that a sync of this inode covers to the disk, and `GuestSyncs` can then wait for them. These are
   * its contents and its names, or a directory's entries. A `data` sync only saves a file's first name, unless it has
   * to save a new length.
   */
  writeBack(opened: number, kind: SyncKind): void {
    const { inodes, names } = this.#table('fsync');
    // A project file moves to a new inode when it is first modified, maybe through another descriptor.
    const inode = opened < 0 ? (names[this.#packageFiles[-1 - opened]!] ?? opened) : opened;
    const pageCache = this.#pageCache;
    const isDirectory = inodes[inode]?.type === 'directory';
    const coversRenames = kind === 'full' || isDirectory || pageCache.hasNewLength(fileOfInode(inode));
    pageCache.writeBackFile(fileOfInode(inode));
    journalOf(pageCache).writeBack(pageCache, {
      inode,
      coversRenames,
      isOrdered: this.#guest.probe.hasOrderedWrites(),
    });
    this.#freeDeleted();
  }

  #reclaimSpace(): void {
    if (this.#listDeleted().length === 0) return;
    journalOf(this.#pageCache).writeBack(this.#pageCache);
    this.#freeDeleted();
  }

  /** Returns the deleted files that still take up space, although no process has them open. */
  #listDeleted(): number[] {
    const { inodes } = this.#table('fsync');
    this.#shared.unnamed ??= new Set(this.#use('fsync', undefined, (disk) => disk.fileNames()).map(inodeOfFile));
    return [...this.#shared.unnamed].filter((inode) => inodes[inode] === undefined && !this.#isOpen(inode));
  }

  /** Frees the space of the files whose deletion has been handed to the disk. A crash could bring the others back. */
  #freeDeleted(): void {
    const unsynced = journalOf(this.#pageCache).listUnsyncedInodes();
    const deleted = this.#listDeleted().filter((inode) => !unsynced.has(inode));
    if (deleted.length === 0) return;
    this.#use('fsync', undefined, (disk) => {
      disk.barrier();
      for (const inode of deleted) {
        disk.file(fileOfInode(inode)).remove();
        this.#pageCache.writeBackFile(fileOfInode(inode));
        this.#shared.unnamed!.delete(inode);
      }
      // A new file may get one of these numbers, and must not inherit the data.
      disk.barrier();
    });
  }

  /** Decides whether a sync of this inode fails. If it does, the file's unsynced data is lost. */
  drawSyncFailure(inode: number, isInjected: boolean): void {
    if (isInjected) this.#pageCache.failSync(fileOfInode(inode));
    else if (!this.#pageCache.drawSyncFailure(fileOfInode(inode))) return;
    this.#shared.failedSyncCounts.set(inode, this.countFailedSyncs(inode) + 1);
  }

  countFailedSyncs(inode: number): number {
    return this.#shared.failedSyncCounts.get(inode) ?? 0;
  }
}

function childrenOf(directory: string, names: Table['names']): string[] {
  return Object.keys(names).filter((name) => name !== '/' && path.posix.dirname(name) === directory);
}

/** Writes as many bytes as fit on a full disk. Returns the number of bytes written. */
function writeWhatFits(file: File, offset: number, bytes: Uint8Array): number {
  try {
    file.write(offset, bytes);
    return bytes.length;
  } catch (error) {
    if (!(error instanceof DiskError) || error.code !== 'ENOSPC') throw error;
    const length = file.length + error.freeBytes - offset;
    if (length <= 0) throw error;
    file.write(offset, bytes.subarray(0, length));
    return length;
  }
}
