/** Finds the modules that a process imports, and their formats. */
import { builtinModules } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { toHostPath } from '../modules/fs/paths.ts';
import { findModule } from './find-module.ts';
import { isInSameProject } from './project-boundary.ts';

export type ModuleFormat = 'module' | 'commonjs' | 'json';

export interface ResolvedModule {
  readonly file: string;
  readonly format: ModuleFormat;
}

const resolved = new Map<string, ResolvedModule>();

/** Returns the name of a builtin module without `node:`, or undefined if the specifier is not one. */
export function builtinName(specifier: string): string | undefined {
  if (specifier.startsWith('node:')) return specifier.slice('node:'.length);
  return builtinModules.includes(specifier) ? specifier : undefined;
}

/** Throws an error like Node.js if there is no such module. */
export function resolveModule(specifier: string, importer: string, by: 'import' | 'require'): ResolvedModule {
  const key = `${by} ${path.dirname(importer)} ${specifier}`;
  let module = resolved.get(key);
  if (module !== undefined) return module;
  const request = specifier.startsWith('file:') ? fileURLToPath(specifier) : toHostPath(specifier);
  const result = findModule(request, importer, by);
  const file = result.path;
  if (file === undefined || (path.isAbsolute(request) && !outsideOfGuests(() => isInSameProject(file, importer)))) {
    const reason = result.error ?? 'a simulated process sees no real files outside of its project';
    const error = new Error(`Cannot find module '${specifier}' imported from ${importer}: ${reason}`);
    throw Object.assign(error, { code: by === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND' });
  }
  module = { file, format: formatOf(file, result.moduleType) };
  resolved.set(key, module);
  return module;
}

function formatOf(file: string, moduleType: string | undefined): ModuleFormat {
  if (file.endsWith('.json')) return 'json';
  // Like scenario files, TypeScript files are ES modules whatever their package says.
  return moduleType === 'module' || /\.m?tsx?$/.test(file) ? 'module' : 'commonjs';
}
