/** Decides which real files a process or build can see: those in a fresh checkout, plus any in `visibleFiles`. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { standingOf } from './git-files.ts';
import { isInside, toHostPath, toSimulatedPath } from './paths.ts';
import { noteInput } from './real-inputs.ts';

/**
 * Matches machine-local settings files, which might contain secrets, but not templates such as `.env.example`. The
 * native program that sandboxes real servers applies the same rule in its `is_hidden` function.
 */
export const HIDDEN_SETTINGS = /(?:^|\/)(?:\.env(?!\.(?:example|sample|template)$)(?:\.[^/]*)?|\.envrc|\.npmrc)$/;
export const INSTALLED = /\/node_modules(?:\/|$)/;

/** Decides which real files programs can't see. Takes absolute POSIX paths. Don't use it inside a simulated process. */
export class Visibility {
  readonly #folders: readonly string[];
  readonly #declared: readonly string[];
  readonly #isLocal: (file: string) => boolean;

  /**
   * `folders` are the project's folders, innermost first. Git-ignored files in them are hidden, unless `declared` lists
   * the file or a folder that contains it.
   *
   * Files that match `isLocal`, such as `.env`, are treated more strictly. They are only visible if a fresh git
   * checkout would have them, or if `declared` lists the file itself.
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

  /** Whether `file` is hidden. Doesn't follow symbolic links. */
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
