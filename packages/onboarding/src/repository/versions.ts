/** The versions of installed packages. */
import path from 'node:path';
import { directoriesAbove, readYaml, type Package } from './packages.ts';

/** Returns undefined if the package cannot import this one. */
export function installedVersion({ directory }: Package, name: string): string | undefined {
  return directoriesAbove(directory)
    .map((each) => readYaml<{ version: string }>(path.join(each, 'node_modules', name, 'package.json')).version)
    .find((version) => version !== undefined);
}

export function isAtLeast(version: string, least: string): boolean {
  return version.localeCompare(least, 'en', { numeric: true }) >= 0;
}
