/**
 * Decides which project files a build or migration can see. These files are copied to the directory that it runs in,
 * and hashed for its cache key.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {
  findCache,
  findRepository,
  HIDDEN_SETTINGS,
  ignoringErrors,
  INSTALLED,
  listIgnored,
  Visibility,
} from '@barksim/processes';
import { isSqliteFile, listNames, withWorkspace } from '../confinement/project-copy.ts';
import { listFiles } from './sql-files.ts';

/** Lock files, including the ones in `node_modules`, which record what is actually installed. */
const LOCK_FILES = [
  'package-lock.json',
  'pnpm-lock.yaml',
  'yarn.lock',
  'bun.lock',
  ...['.package-lock.json', '.pnpm/lock.yaml', '.yarn-integrity'].map((name) => `node_modules/${name}`),
];
const TOOL_OUTPUT = /\/\.(?:next|nuxt|output|svelte-kit)$|\.(?:log|tsbuildinfo)$/;
/** Matches folders that don't affect a build if they're next to a `package.json`. Elsewhere, they may hold source. */
const OWN_FOLDER = /\/(?:sim|\.barksim|barksim-failures|\.github)$/;
const SCENARIO = /\.sim\.[cm]?[jt]s$/;
/** For larger files, only the size and modification time are hashed. */
const MAX_HASHED_BYTES = 4 << 20;
const SHOWN_FILES = 12;

/** A command's working directory, and the normally hidden (e.g. git-ignored) files it needs, as absolute paths. */
export interface Sources {
  readonly cwd: string;
  readonly inputs: readonly string[] | undefined;
  /** The root of the package that defines the scenario. A migration can read it even if it runs elsewhere. */
  readonly base?: string;
}

interface Step extends Sources {
  readonly command: string | undefined;
  readonly databases: readonly { readonly sources: readonly string[] }[];
}

/** Returns a function that says whether a file or folder is hidden from a build or migration. */
export function hiddenFrom({ cwd, base, inputs = [] }: Sources): (file: string) => boolean {
  const visibility = new Visibility(foldersOf(cwd, base), inputs, isLocalState);
  const isNamed = (file: string): boolean => [cwd, ...inputs].some((each) => `${each}/`.startsWith(`${file}/`));
  return (file) => (isOwnFile(file) && !isNamed(file)) || visibility.hides(file);
}

/** Explains which files a failed build or migration couldn't see. `option` names the setting that would expose them. */
export function describeHidden(sources: Sources, option: string): string {
  const isHidden = hiddenFrom(sources);
  // Build outputs and settings files are usually in a package's root folder.
  const isNotable = (file: string): boolean => fs.existsSync(path.join(file, '../package.json')) && !isOwnFile(file);
  const ignored = listIgnored(withWorkspace(sources.cwd).at(-1)!).filter((file) => isNotable(file) && isHidden(file));
  const rule = ` It can't see the \`sim\` folder or git-ignored files unless you list them in \`${option}\`.`;
  if (ignored.length === 0) return rule;
  const names = ignored.slice(0, SHOWN_FILES).map((file) => path.relative(sources.base ?? '', file));
  return `${rule} These include ${names.join(', ')}. To use another package's output, list that too or build it first.`;
}

/** Returns `cwd`, `base`, and the workspace and repository roots above them, innermost first. */
function foldersOf(cwd: string, base = cwd): string[] {
  const folders = new Set([...withWorkspace(cwd), ...withWorkspace(base), findRepository(base) ?? base]);
  return [...folders].sort((left, right) => right.length - left.length);
}

/** Whether the file belongs to barksim. Hiding these keeps a new scenario or failure file from causing a rebuild. */
function isOwnFile(file: string): boolean {
  if (INSTALLED.test(file)) return false;
  if (SCENARIO.test(file) || file === path.dirname(findCache('builds'))) return true;
  return OWN_FOLDER.test(file) && fs.existsSync(path.join(file, '../package.json'));
}

/** Whether a file looks specific to one checkout: local settings, a database or old build output. */
function isLocalState(file: string): boolean {
  return HIDDEN_SETTINGS.test(file) || TOOL_OUTPUT.test(file) || isSqliteFile(file);
}

/** Hashes a build's or migration's source files. Paths are relative, so the digest is the same in every checkout. */
export function digestSources(step: Step): string {
  const { command, inputs = [], cwd, base, databases } = step;
  const isHidden = hiddenFrom(step);
  const hash = createHash('sha256');
  const visited = new Set<string>();
  const add = (file: string, omits: (file: string) => boolean): void =>
    // Skip missing or unreadable files, since the build can't read them either.
    ignoringErrors(() => {
      const real = fs.realpathSync(file);
      if (omits(file) || (real !== file && omits(real))) return;
      if (real !== file) hash.update(`${path.relative(cwd, file)} ${path.relative(cwd, real)} `);
      if (visited.has(real)) return;
      visited.add(real);
      const status = fs.statSync(real);
      if (status.isFile())
        hash
          .update(`${path.relative(cwd, real)} ${status.size} `)
          .update(status.size > MAX_HASHED_BYTES ? String(status.mtimeMs) : fs.readFileSync(real));
      if (!status.isDirectory()) return;
      for (const name of listNames(real).sort())
        if (name !== 'node_modules' && name !== '.git') add(path.join(real, name), omits);
    });
  // barksim reads the SQL files itself, and hashes the lock files instead of the installed packages.
  const locks = foldersOf(cwd, base).flatMap((folder) => LOCK_FILES.map((name) => path.join(folder, name)));
  const sqlFiles = databases.flatMap(({ sources }) => sources).flatMap((source) => listFiles(cwd, source));
  for (const file of [...sqlFiles, ...locks]) add(file, isSqliteFile);
  if (command !== undefined) for (const file of [...foldersOf(cwd, base), ...inputs]) add(file, isHidden);
  return hash.digest('hex');
}
