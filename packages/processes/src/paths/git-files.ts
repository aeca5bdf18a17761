/**
 * Queries git about a project's files, caching the results per thread. Call these functions outside simulated
 * processes.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path/posix';
import { ContractError } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { ignoringErrors } from '../cache-directory.ts';
import { projectMap } from '../current-project.ts';
import { toHostPath } from './paths.ts';

/** Unsets the variables that git passes to hooks, which are only valid in the hook's own directory. */
const WITHOUT_HOOK_VARIABLES = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };
/**
 * Makes `git ls-files` list only ignored files. A cached list of all files would go stale when `barksim init` adds one.
 */
const ONLY_IGNORED = ['--others', '--ignored', '--directory'];

const listings = projectMap<string, ReadonlySet<string> | undefined>();
const standings = projectMap<string, Standing>();

/**
 * Returns the output of `git ls-files`, relative to `directory`, or undefined if git or a repository is missing. Throws
 * ContractError if git can't read the repository, for example because another user owns it in a CI container.
 */
export function listGitFiles(directory: string, ...args: readonly string[]): ReadonlySet<string> | undefined {
  const key = [directory, ...args].join('\0');
  if (listings.has(key)) return listings.get(key);
  if (findRepository(directory) === undefined) return undefined;
  const { status, stdout } = runListing(directory, args);
  if (status !== 0) checkRepository(directory);
  listings.set(key, status === 0 ? new Set(stdout.split('\0').filter(Boolean)) : undefined);
  return listings.get(key);
}

function runListing(directory: string, args: readonly string[]): SpawnSyncReturns<string> {
  // Disable fsmonitor, because a repository's config could use it to make git run an arbitrary program.
  const command = ['-c', 'core.fsmonitor=', 'ls-files', '-z', '--exclude-standard', '--exclude=node_modules', ...args];
  return withoutGuards(() => {
    const env = { ...process.env, ...WITHOUT_HOOK_VARIABLES };
    return spawnSync('git', command, { cwd: toHostPath(directory), env, encoding: 'utf8', maxBuffer: Infinity });
  });
}

/** Throws if git can't read the repository. Runs a plain `ls-files`, since options could cause unrelated errors. */
function checkRepository(directory: string): void {
  const { status, error, stderr } = runListing(directory, []);
  if (status === 0 || error !== undefined) return;
  throw new ContractError(`git cannot list your project's files: ${stderr.trim().replaceAll(/\s+/g, ' ')}`);
}

/** Returns the root of the nearest repository. In a submodule or a worktree, `.git` is a file. */
export function findRepository(directory: string): string | undefined {
  const git = toHostPath(path.join(directory, '.git'));
  if (fs.existsSync(git) && (fs.statSync(git).isFile() || fs.existsSync(`${git}/objects`))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : findRepository(parent);
}

/** Returns the absolute paths of the ignored files and folders, excluding those in submodules. */
export function listIgnored(directory: string): string[] {
  return Array.from(listGitFiles(directory, ...ONLY_IGNORED) ?? [], (name) => path.resolve(directory, name));
}

/**
 * Returns the absolute paths of the outermost folders that contain no files, skipping ignored folders and submodules.
 */
export function listEmptyFolders(directory: string): string[] {
  const search = (folder: string): string[] => {
    if (isEmptyFolder(folder)) return [folder];
    if (standingOf(folder, directory) === 'ignored') return [];
    try {
      const entries = fs.readdirSync(toHostPath(folder), { withFileTypes: true });
      return entries.flatMap((entry) => (entry.isDirectory() ? search(`${folder}/${entry.name}`) : []));
    } catch {
      // The folder is gone, or belongs to another user.
      return [];
    }
  };
  const untracked = [...(listGitFiles(directory, '--others', '--directory') ?? [])];
  return untracked.filter((name) => name.endsWith('/')).flatMap((name) => search(path.resolve(directory, name)));
}

/** Whether a fresh checkout would have a file. It is `unknown` if the project isn't tracked by git at all. */
type Standing = 'kept' | 'ignored' | 'unknown';

/** Returns how git treats `file`, which is inside the `project` folder. Both are POSIX paths. */
export function standingOf(file: string, project: string): Standing {
  return standings.getOrInsertComputed(`${file}\0${project}`, () => findStanding(file, project));
}

function findStanding(file: string, project: string): Standing {
  if (file !== project && standingOf(path.dirname(file), project) === 'ignored') return 'ignored';
  // A submodule has its own rules.
  let top = file;
  while (top !== project && (top === file || !fs.existsSync(toHostPath(`${top}/.git`)))) top = path.dirname(top);
  const ignored = listGitFiles(top, ...ONLY_IGNORED);
  if (ignored === undefined || ignored.has('./')) return 'unknown';
  const name = path.relative(top, file);
  return ignored.has(name) || ignored.has(`${name}/`) || isEmptyFolder(file) ? 'ignored' : 'kept';
}

/** Whether this is a folder with no files at any depth. Git doesn't store such folders. */
function isEmptyFolder(file: string): boolean {
  const host = toHostPath(file);
  const names = ignoringErrors(() => (fs.lstatSync(host).isDirectory() ? fs.readdirSync(host) : undefined));
  return names?.every((name) => isEmptyFolder(`${file}/${name}`)) ?? false;
}
