/**
 * A throwaway copy of a project, in which the user's commands run. It mirrors the whole file system so that relative
 * paths work. Files that aren't copied are symlinks to the originals, which `confineCommand` makes read-only.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ignoringErrors, isInside, toSimulatedPath } from '@barksim/processes';
import { readStart } from '../supervised/project-files.ts';
import {
  createServerDirectory,
  inTemporaryFolder,
  removeInBackground,
  removeTree,
} from '../supervised/server-directory.ts';
import { isDiskFull } from '../supervised/server-error.ts';

/** Folders are copied breadth-first up to these limits, and the rest are symlinked. */
const MAX_ENTRIES = 30_000;
const MAX_BYTES = 1 << 30;
/** Larger files are symlinked, unless they belong to a SQLite database. */
const MAX_FILE_BYTES = 16 << 20;
const SQLITE_HEADER = 'SQLite format 3\0';
/** The suffixes of SQLite's sidecar files. For a symlinked database, they are stored next to the link's target. */
export const SQLITE_SUFFIXES = ['-wal', '-shm', '-journal'];
/** Matches git history, installed packages and the kernel's virtual file systems. */
const LINKED = /\/\.git$|\/node_modules\/(?:@[^/]+\/[^/]+|(?!@|\.bin$)[^/]+)$|^\/(?:proc|sys|dev(?!\/shm))(?:\/|$)/;
/** Matches the cache folders that tools keep in `node_modules`. They start out empty in the copy. */
export const CACHES = /\/node_modules\/\.(?:cache|tmp|vite[\w-]*)$/;

/** Tools that need a real copy of `node_modules`, because they write to it or reject symlinks out of the project. */
const NEEDS_OWN_PACKAGES = { migration: ['prisma'], any: ['prisma', 'next', 'nuxt', 'svelte'] };

interface CopyOptions {
  /** By default, each package is a symlink. `shared` links all of `node_modules`, and `copied` copies it (slow). */
  readonly packages?: 'copied' | 'shared';
  /** Returns whether to leave the file or folder at this real path out of the copy. */
  readonly omits?: ((real: string) => boolean) | undefined;
}

export class ProjectCopy {
  /** The folder containing everything a command may change. Only its owner can access it. */
  readonly directory: string;
  readonly #outer = createServerDirectory();
  /** Maps the real path of each mirrored folder to whether its contents were copied. */
  readonly #folders = new Map<string, boolean>();
  /** The original paths of the symlinks found in the project. */
  readonly #links: string[] = [];
  readonly #options: CopyOptions;
  #entryCount = 0;
  #bytes = 0;

  /** Copies the given folders and the targets of their symlinks. Throws if the disk is full. */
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

  /** Copies the given folders and their workspaces, including installed packages if a tool requires that. */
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

  /** Maps an existing file or folder to its path in the copy. */
  pathOf(original: string): string {
    return this.#mirror(fs.realpathSync(original));
  }

  /** Adds a file to the copy, unless it already exists or a symlink would place it outside the copy. */
  add(file: string, text: string): void {
    if (isPresent(file) || !this.#owns(file)) return;
    inTemporaryFolder(() => {
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.writeFileSync(file, text, { flag: 'wx' });
    });
  }

  /** Clears a path in the copy and creates its parent folder. Returns false if a symlink leads out of the copy. */
  makeRoomFor(file: string): boolean {
    if (!this.#owns(file)) return false;
    removeTree(file);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    return true;
  }

  /**
   * Adds an empty `.env` to a folder and its workspace, along with any file that a script passes to `--env-file`.
   * Node.js fails if those files are missing.
   */
  addEnvFiles(original: string): void {
    for (const folder of withWorkspace(fs.realpathSync(original))) {
      const manifest = path.join(folder, 'package.json');
      const named = fs.existsSync(manifest)
        ? fs.readFileSync(manifest, 'utf8').match(/(?<=--env-file[= ])[\w./-]+/g)
        : [];
      for (const name of ['.env', ...(named ?? [])]) this.add(path.join(this.pathOf(folder), name), '');
    }
  }

  /** Removes the copy. If a process is still writing to it, a later barksim command cleans up what is left. */
  remove(): void {
    // Removing installed packages can take a minute.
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

  /** Populates the copy. Symlinks are created last, so that nothing is written through them. */
  #fill(folders: readonly string[]): void {
    fs.mkdirSync(this.directory, { mode: 0o700 });
    for (const root of folders) this.#copyTree(root);
    // This list grows during the loop.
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
        // Files that can't be copied, such as unreadable ones, are symlinked instead.
        if (isDiskFull(error)) throw error;
      }
    }
  }

  /** Copies one entry. For a folder, returns the names of the children to copy next. */
  #copyEntry(real: string): string[] {
    const status = fs.lstatSync(real);
    const copy = this.#mirror(real);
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
    } else if (status.isFile() && (status.size <= MAX_FILE_BYTES || isSqliteFile(real))) {
      fs.copyFileSync(real, copy, fs.constants.COPYFILE_EXCL | fs.constants.COPYFILE_FICLONE);
      // Preserve the timestamps, because build tools compare them.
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

/** Copies `node_modules` with `cp`, which is several times faster than Node.js. */
function copyPackages(real: string, copy: string): void {
  fs.mkdirSync(copy);
  const entries = listNames(real).map((name) => path.join(real, name));
  const args = ['-a', ...entries.filter((entry) => !CACHES.test(entry)), copy];
  const { stderr } = spawnSync('cp', args, { env: { ...process.env, LC_ALL: 'C' }, encoding: 'utf8' });
  if (/No space left|quota exceeded/.test(stderr))
    throw Object.assign(new Error(stderr), { errno: -os.constants.errno.ENOSPC });
}

/** Returns the folder, followed by the nearest enclosing workspace root if there is one. */
export function withWorkspace(folder: string): string[] {
  return [folder, ...foldersAbove(folder).filter(isWorkspace).slice(0, 1)];
}

function isWorkspace(folder: string): boolean {
  if (fs.existsSync(path.join(folder, 'pnpm-workspace.yaml'))) return true;
  const manifest = ignoringErrors(() => JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8')));
  return manifest?.workspaces !== undefined;
}

/** Whether the file is a SQLite database or one of its sidecar files. */
export function isSqliteFile(file: string): boolean {
  return readStart(file.replace(/-(?:wal|shm|journal)$/, '')).startsWith(SQLITE_HEADER);
}

/** Returns a file's ancestor folders, nearest first. */
function foldersAbove(file: string): string[] {
  const parent = path.dirname(file);
  return parent === file ? [] : [parent, ...foldersAbove(parent)];
}

/** Whether a path exists. Unlike `existsSync`, this is also true for a dangling symlink. */
function isPresent(file: string): boolean {
  return ignoringErrors(() => fs.lstatSync(file, { throwIfNoEntry: false })) !== undefined;
}

export function listNames(folder: string): string[] {
  return ignoringErrors(() => fs.readdirSync(folder)) ?? [];
}

/** Rewrites paths in a command's output to point to the user's original files. Handles copies of copies too. */
export function withOriginalPaths(output: string): string {
  return output.replaceAll(/(?:\/[\w.-]+)*\/barksim-server-[\w-]+\/copy\/files(?=\/)/g, '');
}
