/** Reads the packages of a repository: their manifests, and the workspaces that they belong to. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { parseDocument } from 'yaml';
import { standingOf, toSimulatedPath } from '@barksim/processes';
import { UsageError } from '@barksim/project';

type Texts = Readonly<Record<string, string>>;

interface Manifest {
  readonly name?: string;
  readonly type?: string;
  readonly main?: string;
  readonly bin?: string | Texts;
  readonly exports?: unknown;
  readonly dependencies?: Texts;
  readonly devDependencies?: Texts;
  readonly scripts?: Texts;
  readonly workspaces?: readonly string[] | { readonly packages?: readonly string[] };
}

export interface Package extends Manifest {
  /** Absolute. */
  readonly directory: string;
  readonly scripts: Texts;
  /** Versions of all dependencies, by name. */
  readonly packages: Texts;
}

/** The folders that only a build fills. It may copy `package.json` there. */
export const OUTPUT_FOLDERS: readonly string[] = ['dist', 'build', 'out'];

/** Returns an empty package if the directory has no `package.json`. Throws UsageError if the file is broken. */
export function readPackage(directory: string): Package {
  const file = path.join(directory, 'package.json');
  try {
    const manifest: Manifest = isFile(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
    return { scripts: {}, ...manifest, directory, packages: { ...manifest.dependencies, ...manifest.devDependencies } };
  } catch (error) {
    throw new UsageError(`cannot read ${path.relative('', file)}: ${(error as Error).message}`);
  }
}

/** Returns the nearest directory that has a file or folder of this name: `start`, or one above. */
export function nearestWith(name: string, start: string): string | undefined {
  if (fs.existsSync(path.join(start, name))) return start;
  return start === path.dirname(start) ? undefined : nearestWith(name, path.dirname(start));
}

/** Returns a directory and its parents, up to the top of its workspace or repository. */
export function directoriesAbove(directory: string): string[] {
  const found = [directory];
  for (let at = directory; at !== path.dirname(at); at = path.dirname(at), found.push(at))
    if (fs.existsSync(path.join(at, '.git')) || workspacePatterns(at).length > 0) return found;
  return [directory];
}

/** Returns the members of the workspace around a directory. Without a workspace, returns the packages in its folders. */
export function findMembers(directory: string): Package[] {
  const top = directoriesAbove(directory).at(-1)!;
  const declared = workspacePatterns(top);
  const [cwd, folders] =
    declared.length > 0 ? [top, declared] : [directory, ['*', '{apps,services}/*', `!{${OUTPUT_FOLDERS.join()}}`]];
  const patterns = folders.map((folder) => path.posix.join(folder, 'package.json'));
  return findFiles(cwd, patterns).map((file) => readPackage(path.dirname(path.join(cwd, file))));
}

/** Returns a package, and the members of its workspace on which it depends, directly or not. */
export function withSiblings(start: Package): Package[] {
  const members = findMembers(start.directory).filter(({ directory }) => directory !== start.directory);
  const found = new Set([start]);
  for (const { packages } of found) for (const each of members) if ((each.name ?? '') in packages) found.add(each);
  return [...found];
}

function workspacePatterns(directory: string): readonly string[] {
  const { workspaces = [] } = readPackage(directory);
  const ofPnpm = readYaml<{ packages: string[] }>(path.join(directory, 'pnpm-workspace.yaml')).packages;
  return ofPnpm ?? ('length' in workspaces ? workspaces : (workspaces.packages ?? []));
}

/** Reads YAML or JSON. Returns an empty object if the file is missing or broken. */
export function readYaml<Content>(file: string): Partial<Content> {
  try {
    return parseDocument(fs.readFileSync(file, 'utf8'), { merge: true, logLevel: 'silent' }).toJS() ?? {};
  } catch {
    return {};
  }
}

/** Returns relative paths outside of installed packages, the shortest first. */
export function findFiles(cwd: string, patterns: string | readonly string[]): string[] {
  const files = globSync(patterns, { cwd, ignore: ['**/node_modules/**'], expandDirectories: false });
  return files.sort().sort((left, right) => left.length - right.length);
}

/** Returns the text of each source file in a package, except for scenarios and the files that git ignores. */
export function readSources(directory: string): string[] {
  return findFiles(directory, ['**/*.{js,cjs,mjs,ts,cts,mts}', '!sim/**'])
    .filter((file) => standingOf(toSimulatedPath(path.join(directory, file)), toSimulatedPath(directory)) !== 'ignored')
    .map((file) => fs.readFileSync(path.join(directory, file), 'utf8'));
}

export function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

/** Like `path.relative`, with forward slashes on every system. */
export function relativePath(from: string, to: string): string {
  return path.relative(from, to).replaceAll(path.sep, '/');
}
