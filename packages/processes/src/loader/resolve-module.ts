/** Finds the real files that a process imports. */
import { builtinModules } from 'node:module';
import path from 'node:path';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { findModule } from './find-module.ts';
import { isInSameProject } from './project-boundary.ts';

export type ResolvedBy = 'import' | 'require';

const BUILTIN_NAMES: ReadonlySet<string> = new Set(builtinModules);

/** Files by importer and request. Each life looks up all its imports, and a joined key would be slow to hash. */
const resolved = {
  import: new Map<string, Map<string, string>>(),
  require: new Map<string, Map<string, string>>(),
};

/** Returns the name of a builtin module without `node:`, or undefined if the specifier is not one. */
export function builtinName(specifier: string): string | undefined {
  if (specifier.startsWith('node:')) return specifier.slice('node:'.length);
  return BUILTIN_NAMES.has(specifier) ? specifier : undefined;
}

/** Takes and returns real paths. Returns undefined if there is no such module in the project or in a package. */
export function resolveModule(request: string, importer: string, by: ResolvedBy): string | undefined {
  const ofImporter = resolved[by].get(importer);
  const known = ofImporter?.get(request);
  if (known !== undefined) return known;
  const file = findModule(request, importer, by).path;
  if (file === undefined) return undefined;
  if (path.isAbsolute(request) && !outsideOfGuests(() => isInSameProject(file, importer))) return undefined;
  resolved[by].set(importer, (ofImporter ?? new Map<string, string>()).set(request, file));
  return file;
}
