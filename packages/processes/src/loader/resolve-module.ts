/** Finds the real files that a process imports. */
import path from 'node:path';
import { projectMap } from '../current-project.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { toProjectPath } from '../paths/build-overlay.ts';
import { misspellsPackage } from '../paths/exact-names.ts';
import { isInSameProject } from '../paths/project-boundary.ts';
import { noteInput } from '../paths/real-inputs.ts';
import { findInFolders, findModule } from './find-module.ts';

export type ResolvedBy = 'import' | 'require';

/** Resolved files, keyed by importer and then request. Lookups are frequent, and a combined key is slow to hash. */
const resolved = {
  import: projectMap<string, Map<string, string>>(),
  require: projectMap<string, Map<string, string>>(),
};

/** Resolves an import using real paths. Returns undefined if the module isn't in the project or its dependencies. */
export function resolveModule(request: string, importer: string, by: ResolvedBy): string | undefined {
  noteInput(by, request, importer);
  const ofImporter = resolved[by].get(importer);
  const known = ofImporter?.get(request);
  if (known !== undefined) return known;
  const file = findModule(request, importer, by).path;
  if (file === undefined || outsideOfGuests(() => misspellsPackage(request, importer, file))) return undefined;
  if (path.isAbsolute(request) && !outsideOfGuests(() => isInSameProject(toProjectPath(file), toProjectPath(importer))))
    return undefined;
  resolved[by].set(importer, (ofImporter ?? new Map<string, string>()).set(request, file));
  return file;
}

const resolvedInFolders = projectMap<string, string>();

/** Resolves a package request in the given folders, using real paths. */
export function resolveInFolders(request: string, importer: string, folders: readonly string[]): string | undefined {
  noteInput('folders', request, importer, ...folders);
  const key = [request, importer, ...folders].join('\0');
  const known = resolvedInFolders.get(key);
  if (known !== undefined) return known;
  const file = findInFolders(request, importer, folders).path;
  if (file === undefined || outsideOfGuests(() => misspellsPackage(request, importer, file))) return undefined;
  resolvedInFolders.set(key, file);
  return file;
}
