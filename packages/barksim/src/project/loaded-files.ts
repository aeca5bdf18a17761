/**
 * Finds what a shard depends on besides the files in `code-hash.ts`: linked packages, build output that Git ignores,
 * and environment variables. It leaves out installed software, and files that a scenario reads by itself.
 */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';
import { ignoringErrors, isInCache } from '@barksim/processes/cache-directory';
import type { RealInput } from '@barksim/processes/real-inputs';
import { findUpwards, listUserModules } from '@barksim/project';
import { hashPath, listAllEntries, listNamedPaths } from './code-hash.ts';

/** What's in these directories differs between machines that run the same campaign. */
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
  const files = pathsOf('module', 'bytes', 'stamp').filter((file) => ignoringErrors(() => fs.statSync(file).isFile()));
  const hashes: Record<string, string> = {};
  const add = (file: string, hash: (real: string) => string): void => {
    const real = ignoringErrors(() => fs.realpathSync(file));
    if (real === undefined || isInCache(real) || real.split(path.sep).includes('node_modules')) return;
    const relative = path.relative(root, real).replaceAll(path.sep, '/');
    // There is no relative path to another drive.
    const name = path.isAbsolute(relative) ? `../${relative}` : relative;
    if (!name.startsWith('../') || !SYSTEM_DIRECTORY.test(real)) hashes[name] ??= hash(real);
  };
  // Another seed may load any file in `visibleFiles`.
  for (const each of pathsOf('declared')) add(each, (real) => hashPath(real, listAllEntries));
  for (const each of [...listUserModules(), ...listNamedPaths(named), ...files]) add(each, hashPath);
  return hashes;
}

export interface UsedVariables {
  /** The values of those that were read by name. */
  readonly named: Record<string, string>;
  /** Whether the whole environment was listed or copied. */
  isCopied: boolean;
}

/** Calls `load`, and also returns the environment variables that the user's modules have used meanwhile. */
export async function recordVariables<Result>(load: () => Promise<Result>): Promise<[Result, UsedVariables]> {
  const { env } = process;
  const used: UsedVariables = { named: {}, isCopied: false };
  // A copy looks at each variable's descriptor before reading it.
  let enumerated: PropertyKey | undefined;
  const read = (name: string, caller: string | undefined): string | undefined => {
    const value = env[name];
    if (typeof value === 'string' && name !== enumerated && isUserModule(caller)) used.named[name] ??= value;
    enumerated = undefined;
    return value;
  };
  process.env = new Proxy(env, {
    ownKeys() {
      used.isCopied ||= isUserModule(findCaller());
      return Reflect.ownKeys(env);
    },
    getOwnPropertyDescriptor(_env, name) {
      enumerated = name;
      return Reflect.getOwnPropertyDescriptor(env, name);
    },
    get: (_env, name: string) => read(name, findCaller()),
    has: (_env, name: string) => read(name, findCaller()) !== undefined,
    set: (_env, name, value) => Reflect.set(env, name, value),
  });
  try {
    return [await load(), used];
  } finally {
    process.env = env;
  }
}

/** Returns the script that has caused the current trap. Built-ins such as `Object.entries` have none. */
function findCaller(): string | undefined {
  return getCallSites(4).find(({ scriptName }, depth) => depth >= 2 && scriptName !== '')?.scriptName;
}

function isUserModule(script = ''): boolean {
  return listUserModules().includes(script.startsWith('file:') ? fileURLToPath(script) : script);
}
