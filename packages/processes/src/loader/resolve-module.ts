/** Finds the real files that a process imports. */
import { builtinModules } from 'node:module';
import path from 'node:path';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { findModule } from './find-module.ts';
import { isInSameProject } from './project-boundary.ts';

export type ResolvedBy = 'import' | 'require';

const resolved = new Map<string, string>();

/** Returns the name of a builtin module without `node:`, or undefined if the specifier is not one. */
export function builtinName(specifier: string): string | undefined {
  if (specifier.startsWith('node:')) return specifier.slice('node:'.length);
  return builtinModules.includes(specifier) ? specifier : undefined;
}

/** Takes and returns real paths. Returns undefined if there is no such module in the project or in a package. */
export function resolveModule(request: string, importer: string, by: ResolvedBy): string | undefined {
  const key = `${by} ${importer} ${request}`;
  const known = resolved.get(key);
  if (known !== undefined) return known;
  const file = findModule(request, importer, by).path;
  if (file === undefined) return undefined;
  if (path.isAbsolute(request) && !outsideOfGuests(() => isInSameProject(file, importer))) return undefined;
  resolved.set(key, file);
  return file;
}
