/**
 * Tells whether Linux would find a file under a name. Other systems ignore case, or allow a `\`. Don't use this inside
 * a simulated process.
 */
import fs from 'node:fs';
import path from 'node:path';
import { ignoringErrors } from '../cache-directory.ts';
import { projectMap } from '../current-project.ts';

const PACKAGE_NAME = /^(?:@[^/]+\/)?\w[^/:]*(?=\/|$)/;

/** The names that were in each real directory when it was last read. */
const listings = projectMap<string, ReadonlySet<string>>();

/** Whether a real directory has an entry with exactly this name. */
export function hasEntry(directory: string, name: string): boolean {
  if (listings.get(directory)?.has(name) === true) return true;
  // A directory can allow access without allowing a listing.
  const names = ignoringErrors(() => fs.readdirSync(directory)) ?? [name];
  listings.set(directory, new Set(names));
  return names.includes(name);
}

/** Whether a request only leads to `found` through a package link in the wrong case, which its real path hides. */
export function misspellsPackage(request: string, importer: string, found: string): boolean {
  const [name] = PACKAGE_NAME.exec(request) ?? [];
  if (name === undefined || found.includes(path.join('/node_modules', name, '/'))) return false;
  for (let folder = path.dirname(importer); ; folder = path.dirname(folder)) {
    const link = path.join(folder, 'node_modules', name);
    const parts = name.startsWith('@') ? [link, path.dirname(link)] : [link];
    const target = fs.existsSync(link) ? fs.realpathSync.native(link) : undefined;
    // An alias from `tsconfig.json` may have the name of a package, too.
    if (target !== undefined && found.startsWith(target + path.sep))
      return !parts.every((part) => hasEntry(path.dirname(part), path.basename(part)));
    if (folder === path.dirname(folder)) return false;
  }
}
