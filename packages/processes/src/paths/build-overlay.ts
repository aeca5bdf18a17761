/** Lays the outputs of a build over a project, which stays as it is. */
import path from 'node:path';
import { projectMap } from '../current-project.ts';
import { isInside } from './paths.ts';

/** The result of `cachedBuild`, for the option `build` of a process. */
export interface Build {
  /** The absolute path of the package that the process has as its working directory. */
  readonly packageDirectory: string;
  /** Runs the steps that are not in the cache. Only the first call takes time. Throws ScenarioError if a step fails. */
  prepare(): BuildOutputs;
}

export interface BuildOutputs {
  /** The real path of the top of the project. */
  readonly root: string;
  /** Has the outputs at their places, and links to all else in `root`. */
  readonly mirror: string;
  /** The files and folders that replace those of the project, relative to `root`. One that `mirror` lacks is hidden. */
  readonly outputs: readonly string[];
  /** The databases of SQLite among them and in them. */
  readonly databases: readonly string[];
}

/** All that this thread has used. */
const overlays = projectMap<string, BuildOverlay>();

export function overlayOf(build: BuildOutputs): BuildOverlay {
  if (!overlays.has(build.mirror)) overlays.set(build.mirror, new BuildOverlay(build));
  return overlays.get(build.mirror)!;
}

/** Returns the place in its project of an output of any build. Leaves any other path as it is. */
export function toProjectPath(file: string): string {
  for (const { root, mirror } of overlays.values()) if (isInside(file, mirror)) return root + file.slice(mirror.length);
  return file;
}

/** Returns the folders that lead to the outputs, from `.` downward. */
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

  /** Returns the path from which both the outputs and the files of the project are in reach. */
  toMirror(file: string): string {
    return this.#isOfProject(file) ? this.mirror + file.slice(this.root.length) : file;
  }

  /** Returns the path that has the content. A source keeps its own path, so that reports and debuggers name it. */
  toContent(file: string): string {
    if (!this.#isOfProject(file)) return file;
    const name = path.posix.relative(this.root, file) || '.';
    const isBuilt = this.#folders.has(name) || [name, ...foldersAbove(name)].some((each) => this.#outputs.has(each));
    return isBuilt ? this.toMirror(file) : file;
  }

  /** The cache may be inside of the project. */
  #isOfProject(file: string): boolean {
    return isInside(file, this.root) && !isInside(file, this.mirror);
  }
}
