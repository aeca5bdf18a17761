/**
 * Finds the files that a shard depends on besides those in `code-hash.ts`: linked packages, and build output that Git
 * ignores. It leaves out installed software, and files that a scenario reads by itself.
 */
import fs from 'node:fs';
import path from 'node:path';
import { ignoringErrors, isInCache } from '@barksim/processes/cache-directory';
import type { RealInput } from '@barksim/processes/real-inputs';
import { findUpwards, listUserModules } from '@barksim/project';
import { hashPath, listAllEntries, listNamedPaths } from './code-hash.ts';

/** Linux programs use what's in these directories, and it differs between machines that run the same campaign. */
const SYSTEM_DIRECTORY = /^\/(?:bin|dev|etc|lib\w*|nix|opt|proc|run|sbin|sys|usr|var)\//;

/**
 * Hashes the scenario's modules, the paths on the command line, and the files among a run's `inputs`. The keys are
 * relative to the repository, so they are the same in every checkout.
 */
export function hashLoadedFiles(
  project: string,
  named: readonly string[],
  inputs: readonly RealInput[],
): Record<string, string> {
  const git = findUpwards(project, ['.git']);
  const root = fs.realpathSync(git === undefined ? project : path.dirname(git));
  const pathsOf = (...kinds: RealInput[0][]): string[] =>
    inputs.flatMap(([kind, file]) => (kinds.includes(kind) ? file : []));
  const isFile = (file: string): boolean => ignoringErrors(() => fs.statSync(file).isFile()) === true;
  const isSystemFile = (file: string): boolean => {
    const real = isFile(file) ? fs.realpathSync(file) : '';
    return SYSTEM_DIRECTORY.test(real) && !real.startsWith(root + path.sep);
  };
  const others = [...listNamedPaths(named), ...pathsOf('stamp').filter(isFile)].filter((file) => !isSystemFile(file));
  const hashes: Record<string, string> = {};
  const add = (file: string, hash: (real: string) => string): void => {
    const real = ignoringErrors(() => fs.realpathSync(file));
    if (real === undefined || isInCache(real) || real.split(path.sep).includes('node_modules')) return;
    const relative = path.relative(root, real).replaceAll(path.sep, '/');
    // There is no relative path to another drive.
    const name = path.isAbsolute(relative) ? `../${relative}` : relative;
    hashes[name] ??= hash(real);
  };
  // Another seed may load any file in `visibleFiles`.
  for (const each of pathsOf('declared')) add(each, (real) => hashPath(real, listAllEntries));
  for (const each of [...listUserModules(), ...pathsOf('module', 'bytes'), ...others]) add(each, hashPath);
  return hashes;
}
