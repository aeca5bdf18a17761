/**
 * The real files that a process can see, and their paths inside the simulation. The program's package is mounted at
 * `/app` and the enclosing repository at `/workspace`, no matter where they are checked out.
 */
import fs from 'node:fs';
import path from 'node:path';
import { REFUSED } from '@barksim/sim-core';
import { projectMap } from '../current-project.ts';
import { memoize } from '../memoize.ts';
import { overlayOf, toProjectPath, type Build } from '../paths/build-overlay.ts';
import { hasEntry } from '../paths/exact-names.ts';
import { standingOf } from '../paths/git-files.ts';
import { Mounts, type Mount } from '../paths/mounts.ts';
import { isInside, toHostPath, toSimulatedPath } from '../paths/paths.ts';
import { findProjectRoot } from '../paths/project-boundary.ts';
import { noteInput } from '../paths/real-inputs.ts';
import { INSTALLED, Visibility } from '../paths/visibility.ts';
import { findNamedPackage, findPackage, isBarksimBuild } from '../program-files.ts';
import { outsideOfGuests } from './current-guest.ts';

/** A simulated process's initial working directory. */
export const WORKING_DIRECTORY = '/app';
export const WORKSPACE = '/workspace';
/** The prefix of the coverage entry that is recorded when a program tries to read a file that isn't in git. */
export const HIDDEN_FILE = `${REFUSED}reading `;

/** Directories whose contents differ between checkouts of the same commit. */
const LOCAL_DIRECTORIES = /(?:^|\/)(?:\.git|\.barksim|barksim-failures)(?:\/|$)/;

export interface ProjectOptions {
  /** The directory of the program's `package.json`. */
  readonly packageDirectory: string;
  /** Whether to mount the package at `/app`. If not, `/app` is empty and the package keeps its real path. */
  readonly isMounted?: boolean;
  /** Git-ignored files and directories that the process is allowed to see anyway, relative to the package. */
  readonly visibleFiles?: readonly string[];
  readonly build?: Build | undefined;
}

const NO_MOUNTS = new Mounts([]);
/** The cached mount tables, keyed by build or, if there is none, by package directory. */
const knownMounts = projectMap<Build | string, Mounts>();

function mountsOf({ packageDirectory, build }: ProjectOptions): Mounts {
  let mounts = knownMounts.get(build ?? packageDirectory);
  if (mounts !== undefined) return mounts;
  const real = outsideOfGuests(() => fs.realpathSync(packageDirectory));
  const root = outsideOfGuests(() => findProjectRoot(real));
  const all: Mount[] = [[toSimulatedPath(real), WORKING_DIRECTORY]];
  if (root !== undefined && root !== real) all.push([toSimulatedPath(root), WORKSPACE]);
  mounts = new Mounts(all, build && overlayOf(outsideOfGuests(() => build.prepare())));
  knownMounts.set(build ?? packageDirectory, mounts);
  return mounts;
}

/** One process's view of the project. Assumes that the real files don't change while the process is running. */
export class Project {
  readonly #options: ProjectOptions;
  readonly #onHidden: (file: string, remedy: string) => void;
  readonly #reported = new Set<string>();
  /** The simulated directories of the workspace packages that the process has imported. */
  readonly #linked = new Set<string>();
  /** The most recently read file, cached because programs read files in many chunks. */
  #lastRead: { readonly file: string; readonly bytes: Uint8Array } | undefined = undefined;
  #visibility: Visibility | undefined = undefined;

  /** `onHidden` is called the first time the process looks for a file that is hidden because it isn't in git. */
  constructor(options: ProjectOptions, onHidden: (file: string, remedy: string) => void) {
    this.#options = options;
    this.#onHidden = onHidden;
    for (const name of options.visibleFiles ?? []) noteInput('declared', path.resolve(options.packageDirectory, name));
  }

  get #mounts(): Mounts {
    return this.#options.isMounted === true ? mountsOf(this.#options) : NO_MOUNTS;
  }

  get #directory(): string {
    return this.#mounts.all[0]?.[0] ?? toSimulatedPath(this.#options.packageDirectory);
  }

  /** Converts a real path to the path that the process sees. */
  toInside(hostFile: string): string {
    return this.#mounts.toInside(hostFile);
  }

  /** Converts a path that the process sees to the corresponding real path. */
  toHost(file: string): string {
    return this.#mounts.toHost(file);
  }

  /**
   * Returns the real path to resolve modules from. If the project has a build, this is the matching path in the build's
   * directory, where both build outputs and project files can be found.
   */
  toSearchPath(hostFile: string): string {
    return this.#mounts.overlay?.toMirror(hostFile) ?? hostFile;
  }

  /** The paths of the SQLite databases that the build created. */
  get builtDatabases(): string[] {
    const { root = '', databases = [] } = this.#options.build?.prepare() ?? {};
    return databases.map((name) => this.toInside(path.join(root, name)));
  }

  /** The files that the process tried to access, but that are hidden from it because they aren't in git. */
  get refusedFiles(): string[] {
    return [...this.#reported];
  }

  /** Returns the stats of the real file at this path, even if git ignores it, or undefined if there is none. */
  readonly statusOf = memoize((file: string): fs.Stats | undefined => {
    const host = this.#toInput('status', file);
    return outsideOfGuests(() => (fs.existsSync(host) && this.isSpelledRight(file) ? fs.statSync(host) : undefined));
  });

  /** Whether Linux would find an existing real file under this path. */
  isSpelledRight(file: string): boolean {
    const { all, spelledRight } = this.#mounts;
    if (spelledRight.has(file) || !all.some(([, inside]) => file !== inside && isInside(file, inside))) return true;
    const { dir, base } = path.posix.parse(file);
    const directory = path.dirname(this.toHost(file));
    const isRight = outsideOfGuests(() => hasEntry(directory, base)) && this.isSpelledRight(dir);
    if (isRight) spelledRight.add(file);
    return isRight;
  }

  /** Returns part of a real file. The caller must not modify the result. */
  read(file: string, offset: number, length: number): Uint8Array {
    if (this.#lastRead?.file !== file)
      this.#lastRead = { file, bytes: outsideOfGuests(() => readRealFile(this.#toInput('bytes', file))) };
    return this.#lastRead.bytes.subarray(offset, offset + length);
  }

  /** Whether the process is allowed to modify a real file. Changes go to a copy on the simulated disk. */
  isWritable(file: string): boolean {
    return this.#options.isMounted === true && isInside(file, WORKING_DIRECTORY);
  }

  /** Whether the path belongs to the project or an installed package. The file doesn't have to exist. */
  covers(file: string): boolean {
    const real = toSimulatedPath(toProjectPath(this.toHost(file)));
    if (isInside(real, this.#directory)) return !this.#isLocal(real);
    return INSTALLED.test(file) || this.#leadsToPackage(file) || this.#isLinked(file);
  }

  /** Shows the package of an imported module, if it's elsewhere in the workspace, so that it can read its own files. */
  showPackageOf(file: string): void {
    if (!isInside(file, WORKSPACE) || INSTALLED.test(file) || this.#isLinked(file)) return;
    const host = toProjectPath(this.toHost(file));
    // A linked package doesn't need a name.
    const candidates = outsideOfGuests(() => [findNamedPackage(host), findPackage(host)]);
    const directory = candidates.find(
      (each) => each !== undefined && !isInside(this.#directory, toSimulatedPath(each)),
    );
    if (directory !== undefined && !isBarksimBuild(host)) this.#linked.add(this.toInside(directory));
  }

  /** Returns the real path that a file's imports start from. Processes can't see links, so they can't resolve them. */
  toImporter(file: string): string {
    const directory = path.posix.dirname(file);
    if (!INSTALLED.test(file) || !this.has(directory)) return this.toHost(file);
    return path.join(toHostPath(this.#targetOf(directory)), path.posix.basename(file));
  }

  /** Whether the process sees a real file or directory at this path. */
  has(file: string): boolean {
    return this.#exists(file) && !this.#hides(file);
  }

  /** Whether the process can see this real file. If the file exists but is hidden from it, the user is told why. */
  lookUp(file: string): boolean {
    if (this.has(file)) return true;
    if (this.#exists(file)) this.#report(file, 'add it to visibleFiles');
    return false;
  }

  /**
   * Returns false, and tells the user, if `file` is hidden because it isn't in git. An importer that is itself hidden
   * may import anything, because it can only have been loaded at the user's request, through the `substitutes` option.
   */
  mayImport(file: string, importer: string): boolean {
    if (this.#isLocal(toSimulatedPath(toProjectPath(this.toHost(file))))) return false;
    if (!this.#hidesModule(file) || this.#hidesModule(importer)) return true;
    this.#report(file, 'create it with cachedBuild, or add it to visibleFiles');
    return false;
  }

  /** Returns the names of the real files that the process sees in a directory. */
  list(directory: string): string[] {
    if (!this.has(directory)) return [];
    const host = this.#toInput('names', directory);
    const names = outsideOfGuests(() => (fs.statSync(host).isDirectory() ? fs.readdirSync(host) : []));
    return names.filter((name) => this.has(path.posix.join(directory, name)));
  }

  /** Records a file as an input to the run, and returns its real path. */
  #toInput(kind: 'status' | 'bytes' | 'names' | 'target', file: string): string {
    const host = this.toHost(file);
    noteInput(kind, host);
    return host;
  }

  #hides(file: string): boolean {
    const target = this.#targetOf(file);
    // An installed package may be a link into the workspace.
    if (INSTALLED.test(file)) return this.#hidesModule(this.toInside(target));
    return this.#hidesHostFile(this.toHost(file)) || this.#hidesHostFile(target);
  }

  #hidesModule(file: string): boolean {
    if (INSTALLED.test(file)) return false;
    const host = this.toHost(file);
    return !isBarksimBuild(host) && this.#hidesHostFile(host);
  }

  #hidesHostFile(host: string): boolean {
    const isBuilt = toProjectPath(host) !== host;
    if (isBuilt) return false;
    return outsideOfGuests(() => {
      this.#visibility ??= this.#createVisibility();
      return this.#visibility.hides(toSimulatedPath(host));
    });
  }

  /** Decides which real files to hide. The repository's ignore rules are only used if git tracks the package. */
  #createVisibility(): Visibility {
    const mounted = this.#mounts.all.map(([real]) => real);
    const isUnknown = mounted.length > 1 && standingOf(this.#directory, this.#directory) === 'unknown';
    const folders = isUnknown ? [this.#directory] : mounted;
    const declared = (this.#options.visibleFiles ?? []).map((name) => path.posix.resolve(this.#directory, name));
    return new Visibility(folders, declared);
  }

  #report(file: string, remedy: string): void {
    if (!this.#reported.has(file)) this.#onHidden(file, remedy);
    this.#reported.add(file);
  }

  #leadsToPackage(file: string): boolean {
    if (this.#options.isMounted !== true) return isInside(this.#directory, file);
    return file === WORKSPACE && this.#mounts.all.length > 1;
  }

  #isLinked(file: string): boolean {
    if (this.#linked.size === 0 || !isInside(file, WORKSPACE) || LOCAL_DIRECTORIES.test(file)) return false;
    return this.#linked.values().some((directory) => isInside(file, directory) || isInside(directory, file));
  }

  #isLocal(real: string): boolean {
    const roots = [this.#directory, ...this.#mounts.all.map(([root]) => root)];
    const innermost = roots.find((root) => isInside(real, root));
    // A linked package outside the mounts can have a repository of its own.
    return innermost === undefined ? real.includes('/.git/') : LOCAL_DIRECTORIES.test(real.slice(innermost.length));
  }

  /** Returns the real path of an existing file, with symbolic links resolved. */
  readonly #targetOf = memoize((file: string): string =>
    toSimulatedPath(outsideOfGuests(() => fs.realpathSync.native(this.#toInput('target', file)))),
  );

  #exists(file: string): boolean {
    return (
      this.covers(file) && this.statusOf(file) !== undefined && !this.#isLocal(toProjectPath(this.#targetOf(file)))
    );
  }
}

const LARGE_FILE_BYTES = 1 << 20;
const MAX_KEPT_BYTES = 256 << 20;

/** Caches large files, such as an IP address database, that a program may read every time it starts. */
const largeFiles = new Map<string, { readonly stamp: string; readonly bytes: Uint8Array }>();

function readRealFile(file: string): Uint8Array {
  const { ino, size, ctimeMs } = fs.statSync(file);
  if (size < LARGE_FILE_BYTES) return fs.readFileSync(file);
  const stamp = `${ino} ${size} ${ctimeMs}`;
  const known = largeFiles.get(file);
  if (known?.stamp === stamp) return known.bytes;
  largeFiles.delete(file);
  const bytes = fs.readFileSync(file);
  const totalBytes = [...largeFiles.values()].reduce((sum, each) => sum + each.bytes.length, size);
  if (totalBytes <= MAX_KEPT_BYTES) largeFiles.set(file, { stamp, bytes });
  return bytes;
}
