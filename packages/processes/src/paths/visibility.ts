/** Decides which real files a process or a build sees: those of a fresh checkout, and the declared ones. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { standingOf } from './git-files.ts';
import { isInside, toHostPath, toSimulatedPath } from './paths.ts';
import { noteInput } from './real-inputs.ts';

/**
 * Settings of one machine, which may have secrets. Templates such as `.env.example` have none. `is_hidden` in the
 * supervisor of real servers has the same rule.
 */
export const HIDDEN_SETTINGS = /(?:^|\/)(?:\.env(?!\.(?:example|sample|template)$)(?:\.[^/]*)?|\.envrc|\.npmrc)$/;
export const INSTALLED = /\/node_modules(?:\/|$)/;

/** All paths are absolute POSIX paths. Use it outside of guests. */
export class Visibility {
  readonly #folders: readonly string[];
  readonly #declared: readonly string[];
  readonly #isLocal: (file: string) => boolean;

  /**
   * Git decides in `folders`, which start with the innermost. `isLocal` decides where git can't, and for the ignored
   * files in a declared folder.
   */
  constructor(
    folders: readonly string[],
    declared: readonly string[],
    isLocal = (file: string): boolean => HIDDEN_SETTINGS.test(file),
  ) {
    const existing = declared.map((each) => toHostPath(each)).filter((each) => fs.existsSync(each));
    this.#folders = folders;
    this.#declared = existing.flatMap((each) => [each, fs.realpathSync(each)]).map((each) => toSimulatedPath(each));
    this.#isLocal = isLocal;
  }

  /** Does not follow symbolic links. */
  hides(file: string): boolean {
    if (INSTALLED.test(file) || [...this.#folders, ...this.#declared].some((each) => isInside(each, file)))
      return false;
    const project = this.#folders.find((folder) => isInside(file, folder));
    if (project === undefined) return this.#isLocal(file);
    noteInput('standing', file, project);
    const standing = standingOf(file, project);
    if (standing === 'kept') return false;
    return (standing === 'ignored' && !this.#declared.some((each) => isInside(file, each))) || this.#isLocal(file);
  }
}

/** Returns the outermost part of a program's path that git ignores, such as `dist`, relative to its package. */
export function findIgnoredPart(program: string, packageDirectory: string): string | undefined {
  const project = toSimulatedPath(packageDirectory);
  let part: string | undefined;
  for (let file = toSimulatedPath(program); file.startsWith(`${project}/`); file = path.dirname(file))
    if (standingOf(file, project) === 'ignored') part = path.relative(project, file);
  return part;
}
