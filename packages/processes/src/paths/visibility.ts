/** Decides which real files a process or build can see: the files in a fresh checkout, plus any declared files. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { standingOf } from './git-files.ts';
import { isInside, toHostPath, toSimulatedPath } from './paths.ts';
import { noteInput } from './real-inputs.ts';

/**
 * Matches machine-local settings files, which might contain secrets, but not templates such as `.env.example`. The
 * supervisor for real servers applies the same rule in `is_hidden`.
 */
export const HIDDEN_SETTINGS = /(?:^|\/)(?:\.env(?!\.(?:example|sample|template)$)(?:\.[^/]*)?|\.envrc|\.npmrc)$/;
export const INSTALLED = /\/node_modules(?:\/|$)/;

/** A filter for real files, which takes absolute POSIX paths. Use it outside simulated processes. */
export class Visibility {
  readonly #folders: readonly string[];
  readonly #declared: readonly string[];
  readonly #isLocal: (file: string) => boolean;

  /**
   * Inside `folders` (listed innermost first), git decides which files are visible. `isLocal` is the fallback where git
   * can't decide, and for ignored files in a declared folder.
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
