/**
 * A throw-away copy of a project, in which commands of the user run. It mirrors the whole file system, so that relative
 * paths work. A file that is not copied is a link to its original, which `confineCommand` makes read-only.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ignoringErrors, isInside, toSimulatedPath } from '@barksim/processes';
import {
  createServerDirectory,
  inTemporaryFolder,
  removeInBackground,
  removeTree,
} from '../supervised/server-directory.ts';
import { isDiskFull } from '../supervised/server-error.ts';

/** Beyond these limits, folders become links. The nearest ones are copied first. */
const MAX_ENTRIES = 30_000;
const MAX_BYTES = 1 << 30;
/** A larger file becomes a link, unless it belongs to a database of SQLite. */
const MAX_FILE_BYTES = 16 << 20;
const SQLITE_HEADER = 'SQLite format 3\0';
/** SQLite keeps these files beside the target of a link. */
export const SQLITE_SUFFIXES = ['-wal', '-shm', '-journal'];
/** Matches the history, installed packages, and the files of the kernel. */
const LINKED = /\/\.git$|\/node_modules\/(?:@[^/]+\/[^/]+|(?!@|\.bin$)[^/]+)$|^\/(?:proc|sys|dev(?!\/shm))(?:\/|$)/;
/** Tools write to these folders, which start empty. */
export const CACHES = /\/node_modules\/\.(?:cache|tmp|vite[\w-]*)$/;

/** By the purpose of a command: the tools that write into installed packages, or refuse links that leave the project. */
const NEEDS_OWN_PACKAGES = { migration: ['prisma'], any: ['prisma', 'next', 'nuxt', 'svelte'] };

interface CopyOptions {
  /** `copied` takes seconds. With `shared`, `node_modules` is one link. By default, each package is a link. */
  readonly packages?: 'copied' | 'shared';
  /** Whether the copy lacks the file or folder at this real path. */
  readonly omits?: ((real: string) => boolean) | undefined;
}

export class ProjectCopy {
  /** Has all that a command may change. Only its owner can enter it. */
  readonly directory: string;
  readonly #outer = createServerDirectory();
  /** The real paths that have a folder in the copy, and whether its content is copied. */
  readonly #folders = new Map<string, boolean>();
  /** The real paths of the project's own links. */
  readonly #links: string[] = [];
  readonly #options: CopyOptions;
  #entryCount = 0;
  #bytes = 0;

  /** Copies these folders, and the targets of their links. Throws if the disk is full. */
  constructor(folders: readonly string[], options: CopyOptions = {}) {
    this.#options = options;
    this.directory = path.join(fs.realpathSync(this.#outer), 'copy');
    try {
      inTemporaryFolder(() => this.#fill(folders.map((folder) => fs.realpathSync(folder))));
    } catch (error) {
      this.remove();
      throw error;
    }
  }

  /** Returns a copy of these folders and their workspaces, in which the installed tools work. */
  static forCommand(
    purpose: keyof typeof NEEDS_OWN_PACKAGES,
    folders: readonly string[],
    omits?: CopyOptions['omits'],
  ): ProjectCopy {
    const all = folders.flatMap(withWorkspace);
    const hasPackages = all
      .flatMap((folder) => ['node_modules', 'node_modules/.pnpm'].flatMap((name) => listNames(path.join(folder, name))))
      .some((name) => NEEDS_OWN_PACKAGES[purpose].includes(name.split('@')[0]!));
    return new ProjectCopy(all, hasPackages ? { packages: 'copied', omits } : { omits });
  }

  /** Returns the place in the copy of an existing file or folder. */
  pathOf(original: string): string {
    return this.#mirror(fs.realpathSync(original));
  }

  /** Writes a missing file of the copy. Does nothing if a link would lead it out of the copy. */
  add(file: string, text: string): void {
    if (isPresent(file) || !this.#owns(file)) return;
    inTemporaryFolder(() => {
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.writeFileSync(file, text, { flag: 'wx' });
    });
  }

  /** Removes a file or folder of the copy, and creates its parent. Returns false if a link leads out of the copy. */
  makeRoomFor(file: string): boolean {
    if (!this.#owns(file)) return false;
    removeTree(file);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    return true;
  }

  /** Adds `.env` and the files of `--env-file` in scripts to a folder and its workspace, empty. Node.js fails without them. */
  addEnvFiles(original: string): void {
    for (const folder of withWorkspace(fs.realpathSync(original))) {
      const manifest = path.join(folder, 'package.json');
      const named = fs.existsSync(manifest)
        ? fs.readFileSync(manifest, 'utf8').match(/(?<=--env-file[= ])[\w./-]+/g)
        : [];
      for (const name of ['.env', ...(named ?? [])]) this.add(path.join(this.pathOf(folder), name), '');
    }
  }

  /** If a process still writes to the copy, a later command of barksim removes the rest. */
  remove(): void {
    // Installed packages can take a minute.
    if (this.#options.packages === 'copied') removeInBackground(this.#outer);
    else ignoringErrors(() => removeTree(this.#outer));
  }

  #owns(file: string): boolean {
    const nearest = foldersAbove(file).find(isPresent)!;
    const isFolder = fs.statSync(nearest, { throwIfNoEntry: false })?.isDirectory() === true;
    return isFolder && isInside(toSimulatedPath(fs.realpathSync(nearest)), toSimulatedPath(this.directory));
  }

  #mirror(real: string): string {
    return path.join(this.directory, 'files', real.replace(/^(\w):/, '$1'));
  }

  /** Makes all links last, so that nothing is written through one. */
  #fill(folders: readonly string[]): void {
    fs.mkdirSync(this.directory, { mode: 0o700 });
    for (const root of folders) this.#copyTree(root);
    // This list grows meanwhile.
    for (const link of this.#links) {
      if (link.includes(`${path.sep}node_modules`) || !fs.existsSync(link)) continue;
      const target = fs.realpathSync(link);
      const isShared = /[/\\](?:node_modules|\.git)(?:[/\\]|$)/.test(target);
      if (isShared || folders.some((folder) => isInside(toSimulatedPath(folder), toSimulatedPath(target)))) continue;
      for (const file of [target, ...SQLITE_SUFFIXES.map((suffix) => target + suffix).filter(isPresent)])
        this.#copyTree(file);
    }
    for (const link of this.#links) ignoringErrors(() => this.#copyLink(link));
    for (const folder of this.#folders.keys())
      for (const name of listNames(folder)) {
        const real = path.join(folder, name);
        ignoringErrors(() => {
          if (isPresent(this.#mirror(real)) || this.#options.omits?.(real) === true) return;
          fs.symlinkSync(real, this.#mirror(real), 'junction');
        });
      }
  }

  #copyTree(root: string): void {
    for (const folder of foldersAbove(root).reverse()) this.#makeFolder(folder);
    const queue = [root];
    for (const real of queue) {
      if (this.#entryCount >= MAX_ENTRIES || this.#bytes >= MAX_BYTES) return;
      try {
        for (const name of this.#copyEntry(real)) queue.push(path.join(real, name));
      } catch (error) {
        // Any other file stays a link, such as one that the user cannot read.
        if (isDiskFull(error)) throw error;
      }
    }
  }

  /** Returns the names in a folder that are to be copied next. */
  #copyEntry(real: string): string[] {
    const [status, copy] = [fs.lstatSync(real), this.#mirror(real)];
    const name = real.replaceAll(path.sep, '/');
    this.#entryCount += 1;
    if (this.#options.omits?.(real) === true) {
      return [];
    } else if (this.#options.packages !== undefined && name.endsWith('/node_modules')) {
      if (this.#options.packages === 'copied') copyPackages(real, copy);
    } else if (status.isSymbolicLink()) {
      this.#links.push(real);
    } else if (CACHES.test(name)) {
      fs.mkdirSync(copy);
    } else if (LINKED.test(name) || real === path.dirname(this.directory)) {
      return [];
    } else if (status.isDirectory() && this.#folders.get(real) !== true) {
      const names = fs.readdirSync(real);
      this.#makeFolder(real);
      this.#folders.set(real, true);
      return names;
    } else if (status.isFile() && (status.size <= MAX_FILE_BYTES || isOfSqlite(real))) {
      fs.copyFileSync(real, copy, fs.constants.COPYFILE_EXCL | fs.constants.COPYFILE_FICLONE);
      // Build tools compare these times.
      fs.utimesSync(copy, status.atime, status.mtime);
      this.#bytes += status.size;
    }
    return [];
  }

  #makeFolder(real: string): void {
    if (this.#folders.has(real)) return;
    fs.mkdirSync(this.#mirror(real), { recursive: true });
    this.#folders.set(real, false);
  }

  #copyLink(real: string): void {
    const target = fs.readlinkSync(real);
    fs.symlinkSync(path.isAbsolute(target) ? this.#mirror(target) : target, this.#mirror(real), 'junction');
  }
}

/** `cp` is several times as fast as Node.js. */
function copyPackages(real: string, copy: string): void {
  fs.mkdirSync(copy);
  const entries = listNames(real).map((name) => path.join(real, name));
  const args = ['-a', ...entries.filter((entry) => !CACHES.test(entry)), copy];
  const { stderr } = spawnSync('cp', args, { env: { ...process.env, LC_ALL: 'C' }, encoding: 'utf8' });
  if (/No space left|quota exceeded/.test(stderr)) throw Object.assign(new Error(stderr), { code: 'ENOSPC' });
}

/** Returns a folder, and then the top of the nearest workspace above it, if there is one. */
export function withWorkspace(folder: string): string[] {
  return [folder, ...foldersAbove(folder).filter(isWorkspace).slice(0, 1)];
}

function isWorkspace(folder: string): boolean {
  if (fs.existsSync(path.join(folder, 'pnpm-workspace.yaml'))) return true;
  try {
    return 'workspaces' in JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));
  } catch {
    return false;
  }
}

/** Whether this is a database of SQLite, or a file beside one that belongs to it. */
export function isOfSqlite(file: string): boolean {
  const database = file.replace(/-(?:wal|shm|journal)$/, '');
  if (fs.statSync(database, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const [descriptor, start] = [fs.openSync(database, 'r'), Buffer.alloc(16)];
  try {
    fs.readSync(descriptor, start);
    return start.toString() === SQLITE_HEADER;
  } finally {
    fs.closeSync(descriptor);
  }
}

/** The nearest comes first. */
export function foldersAbove(file: string): string[] {
  const parent = path.dirname(file);
  return parent === file ? [] : [parent, ...foldersAbove(parent)];
}

/** Unlike `existsSync`, this is true for a dangling link. */
function isPresent(file: string): boolean {
  try {
    return fs.lstatSync(file, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

export function listNames(folder: string): string[] {
  try {
    return fs.readdirSync(folder);
  } catch {
    return [];
  }
}

/** Names the user's files in the output of a command. Its copy may be that of another copy. */
export function withOriginalPaths(output: string): string {
  return output.replaceAll(/(?:\/[\w.-]+)*\/barksim-server-[\w-]+\/copy\/files(?=\/)/g, '');
}
