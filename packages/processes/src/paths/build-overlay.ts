/** Overlays a build's outputs on a project without modifying the project. */
import path from 'node:path';
import { projectMap } from '../current-project.ts';
import { isInside } from './paths.ts';

/** The result of `cachedBuild`. Pass it as a process's `build` option. */
export interface Build {
  /** The absolute path of the package that the process uses as its working directory. */
  readonly packageDirectory: string;
  /** Runs the build steps that aren't cached. Later calls return immediately. Throws ScenarioError if a step fails. */
  prepare(): BuildOutputs;
}

export interface BuildOutputs {
  /** The real path of the project root. */
  readonly root: string;
  /** A directory laid out like `root`, containing the build outputs and links to everything else. */
  readonly mirror: string;
  /**
   * The files and folders that override the project's, relative to `root`. If one doesn't exist in `mirror`, it is
   * treated as deleted.
   */
  readonly outputs: readonly string[];
  /** The SQLite database files that the build created. */
  readonly databases: readonly string[];
}

/** The overlay for each build that this thread has used, keyed by the directory that holds its outputs. */
const overlays = projectMap<string, BuildOverlay>();

export function overlayOf(build: BuildOutputs): BuildOverlay {
  return overlays.getOrInsertComputed(build.mirror, () => new BuildOverlay(build));
}

/** Maps a build output to the corresponding path in its project. Other paths are returned unchanged. */
export function toProjectPath(file: string): string {
  for (const { root, mirror } of overlays.values()) if (isInside(file, mirror)) return root + file.slice(mirror.length);
  return file;
}

/** Returns the ancestor folders of all outputs, from `.` downward. */
export function foldersAboveOutputs({ outputs }: Pick<BuildOutputs, 'outputs'>): Set<string> {
  return new Set(['.', ...outputs.flatMap(foldersAbove)]);
}

function foldersAbove(name: string): string[] {
  const parent = path.posix.dirname(name);
  return parent === '.' ? [] : [...foldersAbove(parent), parent];
}

export class BuildOverlay {
  readonly root: string;
  readonly mirror: string;
  readonly #outputs: ReadonlySet<string>;
  readonly #folders: ReadonlySet<string>;

  constructor(build: BuildOutputs) {
    this.root = build.root;
    this.mirror = build.mirror;
    this.#outputs = new Set(build.outputs);
    this.#folders = foldersAboveOutputs(build);
  }

  /** Maps a project path into the build's directory, where both outputs and project files can be resolved. */
  toMirror(file: string): string {
    return this.#isOfProject(file) ? this.mirror + file.slice(this.root.length) : file;
  }

  /** Returns the path to read a file from. Source files keep their own paths, so reports and debuggers show them. */
  toContent(file: string): string {
    if (!this.#isOfProject(file)) return file;
    const name = path.posix.relative(this.root, file) || '.';
    const isBuilt = this.#folders.has(name) || [name, ...foldersAbove(name)].some((each) => this.#outputs.has(each));
    return isBuilt ? this.toMirror(file) : file;
  }

  /** Whether a file is in the project, not counting the cached build, which may be stored inside the project. */
  #isOfProject(file: string): boolean {
    return isInside(file, this.root) && !isInside(file, this.mirror);
  }
}
