/** Looks up and compares the versions of installed packages. */
import path from 'node:path';
import { directoriesAbove, readYaml, type Manifest, type Package } from './packages.ts';

/** Returns a dependency's manifest, or undefined if it isn't installed anywhere the package can import it from. */
export function installedManifest({ directory }: Package, name: string): Manifest | undefined {
  return directoriesAbove(directory)
    .map((each) => readYaml<Manifest>(path.join(each, 'node_modules', name, 'package.json')))
    .find(({ version }) => version !== undefined);
}

export function installedVersion(owner: Package, name: string): string | undefined {
  return installedManifest(owner, name)?.version;
}

export function isAtLeast(version: string, least: string): boolean {
  return version.localeCompare(least, 'en', { numeric: true }) >= 0;
}
