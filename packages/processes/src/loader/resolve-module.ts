/** Finds the real files that a process imports. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { ignoringErrors } from '../cache-directory.ts';
import { projectMap } from '../current-project.ts';
import { onRealMachine, outsideOfGuests } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { toProjectPath } from '../paths/build-overlay.ts';
import { isInSameProject } from '../paths/project-boundary.ts';
import { noteInput } from '../paths/real-inputs.ts';
import { findModule } from './find-module.ts';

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
  if (file === undefined) return undefined;
  if (path.isAbsolute(request) && !outsideOfGuests(() => isInSameProject(toProjectPath(file), toProjectPath(importer))))
    return undefined;
  resolved[by].set(importer, (ofImporter ?? new Map<string, string>()).set(request, file));
  return file;
}

/** Whether Node's own `require` finds a module that barksim's resolver misses. Uses real paths. */
export function isFoundOnlyByNode(request: string, importer: string): boolean {
  return comparisonsOf(importer)(request);
}

/** The answers are cached, because a program looks for its optional dependencies at every boot. */
const comparisonsOf = memoize(
  (importer: string) => memoize((request: string) => compareWithNode(request, importer)),
  projectMap(),
);

function compareWithNode(request: string, importer: string): boolean {
  const isFoundFrom = (file: string): boolean =>
    onRealMachine(() => ignoringErrors(() => createRequire(file).resolve(request))) !== undefined;
  if (findModule(request, importer, 'require').path !== undefined) return false;
  // A module that is also found from the root folder belongs to the machine, for example through NODE_PATH.
  return isFoundFrom(importer) && !isFoundFrom(path.resolve('/index.js'));
}
