/**
 * Finds what a shard depends on besides the files in `code-hash.ts`: linked packages, build output that Git ignores,
 * and environment variables. It leaves out installed software, and files that a scenario reads by itself.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';
import { digestOf, ignoringErrors, isInCache } from '@barksim/processes/cache-directory';
import { isBarksimBuild } from '@barksim/processes/program-files';
import type { RealInput } from '@barksim/processes/real-inputs';
import { findUpwards, listUserModules } from '@barksim/project';
import { hashPath, listAllEntries, listNamedPaths } from './code-hash.ts';

const MAX_FRAMES = 30;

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

/**
 * Calls `load`, and also returns a hash of each environment variable that the user's modules have used meanwhile,
 * directly or through a library. The keys look like `$NAME`. More are added if an option such as `env: process.env` is
 * copied later.
 */
export async function recordVariables<Result>(load: () => Promise<Result>): Promise<[Result, Record<string, string>]> {
  const { env } = process;
  const hashes: Record<string, string> = {};
  // A later copy happens during a run, where hashing isn't allowed.
  let afterLoading: Record<string, string> | undefined;
  const trapName = (trap: 'get' | 'has' | 'getOwnPropertyDescriptor') => (_env: unknown, name: string | symbol) => {
    if (afterLoading === undefined && typeof name === 'string' && isTrapForUser(trap === 'getOwnPropertyDescriptor'))
      hashes[`$${name}`] ??= hashBriefly(env[name]);
    return Reflect[trap](env, name);
  };
  process.env = new Proxy<NodeJS.ProcessEnv>(env, {
    get: trapName('get'),
    has: trapName('has'),
    getOwnPropertyDescriptor: trapName('getOwnPropertyDescriptor'),
    set: (_env, name, value) => Reflect.set(env, name, value),
    ownKeys() {
      Object.assign(hashes, afterLoading ?? (isTrapForUser(true) && hashVariables(env)));
      return Reflect.ownKeys(env);
    },
  });
  syncBuiltinESMExports();
  try {
    return [await load(), hashes];
  } finally {
    afterLoading = hashVariables(env);
    process.env = env;
    syncBuiltinESMExports();
  }
}

/** Also hashes the list of names, which shows a new variable. The keys appear in messages. */
function hashVariables(env: NodeJS.ProcessEnv): Record<string, string> {
  const values = Object.fromEntries(Object.entries(env).map(([name, value]) => [`$${name}`, hashBriefly(value)]));
  return { ...values, 'the environment': hashBriefly(Object.keys(env).sort()) };
}

/** Such a short hash shows a change, but doesn't give away a password, unless that is as short as a PIN. */
function hashBriefly(value: unknown): string {
  return digestOf(value).slice(0, 4);
}

/**
 * Whether the current trap counts, which it never does if barksim or Node.js has caused it. Many libraries list the
 * variables when they load, only to pick out their own. So a listing only counts if a user's module is on the stack.
 */
function isTrapForUser(isListing: boolean): boolean {
  const scripts = getCallSites(MAX_FRAMES)
    .slice(2)
    .flatMap(({ scriptName }) => (scriptName.startsWith('file:') ? fileURLToPath(scriptName) : scriptName || []));
  const [caller = ''] = scripts;
  if (caller.startsWith('node:') || isBarksimBuild(caller)) return false;
  return !isListing || listUserModules().some((file) => scripts.includes(file));
}
