/** Reads a repository's package manifests and workspace layout. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { parseDocument } from 'yaml';
import { ignoringErrors, standingOf, toSimulatedPath } from '@barksim/processes';
import { findUpwards, UsageError } from '@barksim/project';

type StringMap = Readonly<Record<string, string>>;

export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly main?: string;
  readonly exports?: unknown;
  readonly dependencies?: StringMap;
  readonly devDependencies?: StringMap;
  readonly scripts?: StringMap;
  readonly workspaces?: readonly string[] | { readonly packages?: readonly string[] };
}

export interface Package extends Manifest {
  /** The absolute path of the package. */
  readonly directory: string;
  readonly scripts: StringMap;
  /** Version ranges for both dependencies and dev dependencies, keyed by name. */
  readonly packages: StringMap;
}

/** Common build output folders. They aren't packages, even if the build copies `package.json` into them. */
export const OUTPUT_FOLDERS: readonly string[] = ['dist', 'build', 'out'];

/** Reads a package, treating a missing `package.json` as empty. Throws UsageError if the file is malformed. */
export function readPackage(directory: string): Package {
  const file = path.join(directory, 'package.json');
  try {
    const manifest: Manifest = isFile(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
    return { scripts: {}, ...manifest, directory, packages: { ...manifest.dependencies, ...manifest.devDependencies } };
  } catch (error) {
    throw new UsageError(`cannot read ${path.relative('', file)}: ${(error as Error).message}`);
  }
}

/** Searches upward from `start` for a directory that contains a file or folder with this name. */
export function nearestWith(name: string, start: string): string | undefined {
  const found = findUpwards(start, [name]);
  return found && path.dirname(found);
}

/** Returns a directory and its ancestors, up to the workspace or repository root. */
export function directoriesAbove(directory: string): string[] {
  const found = [directory];
  for (let at = directory; at !== path.dirname(at); at = path.dirname(at), found.push(at))
    if (fs.existsSync(path.join(at, '.git')) || workspacePatterns(at).length > 0) return found;
  return [directory];
}

/** Returns the members of the enclosing workspace, or the packages in subfolders if there is no workspace. */
export function findMembers(directory: string): Package[] {
  const top = directoriesAbove(directory).at(-1)!;
  const declared = workspacePatterns(top);
  const [cwd, folders] =
    declared.length > 0 ? [top, declared] : [directory, ['*', '{apps,services}/*', `!{${OUTPUT_FOLDERS.join()}}`]];
  const patterns = folders.map((folder) => path.posix.join(folder, 'package.json'));
  return findFiles(cwd, patterns).map((file) => readPackage(path.dirname(path.join(cwd, file))));
}

/** Returns a package and the workspace members that it depends on, directly or transitively. */
export function withSiblings(start: Package): Package[] {
  const members = findMembers(start.directory).filter(({ directory }) => directory !== start.directory);
  const found = new Set([start]);
  for (const { packages } of found) for (const each of members) if ((each.name ?? '') in packages) found.add(each);
  return [...found];
}

function workspacePatterns(directory: string): readonly string[] {
  const { workspaces = [] } = readPackage(directory);
  const pnpmPatterns = readYaml<{ packages: string[] }>(path.join(directory, 'pnpm-workspace.yaml')).packages;
  return pnpmPatterns ?? ('length' in workspaces ? workspaces : (workspaces.packages ?? []));
}

/** Reads YAML or JSON. Returns an empty object if the file is missing or malformed. */
export function readYaml<Content>(file: string): Partial<Content> {
  const options = { merge: true, logLevel: 'silent' } as const;
  return ignoringErrors(() => parseDocument(fs.readFileSync(file, 'utf8'), options).toJS()) ?? {};
}

/** Returns the matching relative paths outside `node_modules`, shortest first. */
export function findFiles(cwd: string, patterns: string | readonly string[]): string[] {
  const files = globSync(patterns, { cwd, ignore: ['**/node_modules/**'], expandDirectories: false });
  return files.sort().sort((left, right) => left.length - right.length);
}

/** Returns the contents of a package's source files, excluding `sim` and git-ignored files. */
export function readSources(directory: string): string[] {
  return findFiles(directory, ['**/*.{js,cjs,mjs,ts,cts,mts}', '!sim/**'])
    .filter((file) => standingOf(toSimulatedPath(path.join(directory, file)), toSimulatedPath(directory)) !== 'ignored')
    .map((file) => fs.readFileSync(path.join(directory, file), 'utf8'));
}

export function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

/** Like `path.relative`, but uses forward slashes on every platform. */
export function relativePath(from: string, to: string): string {
  return path.relative(from, to).replaceAll(path.sep, '/');
}
