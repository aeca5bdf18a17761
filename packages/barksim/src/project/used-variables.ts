/** Finds the environment variables that a shard depends on, by watching `process.env` while the scenario loads. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { syncBuiltinESMExports } from 'node:module';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';
import type { ShardVariables } from '@barksim/fuzzer';
import { digestOf } from '@barksim/processes/cache-directory';
import { isBarksimBuild } from '@barksim/processes/program-files';
import { listUserModules } from '@barksim/project';

const MAX_FRAMES = 30;
/** The modules that call us when a program or a thread inherits the variables. */
const STARTERS = new Set(['node:child_process', 'node:diagnostics_channel']);

/**
 * Calls `load`, and also returns the variables that the user's modules have used meanwhile, directly, through a library
 * or by starting a program or a thread. More are added if an option such as `env: process.env` is copied later.
 */
export async function recordVariables<Result>(load: () => Promise<Result>): Promise<[Result, ShardVariables]> {
  const { env } = process;
  const initial = { ...env };
  const read = new Set<string>();
  const readByName = new Set<string>();
  const used: Record<string, string> = {};
  // Once the user's own code has listed the variables, a read may be part of a loop over all of them.
  let isListedByUser = false;
  // A later copy happens during a run, where hashing isn't allowed.
  let afterLoading: Record<string, string> | undefined;
  const readAll = (): void => Object.keys(env).forEach((name) => read.add(name));
  const trapName = (trap: 'get' | 'has' | 'getOwnPropertyDescriptor') => (_env: unknown, name: string | symbol) => {
    if (afterLoading === undefined && typeof name === 'string') {
      const reader = findReader();
      const isListing = trap === 'getOwnPropertyDescriptor';
      if (isListing ? listsForUser(reader) : reader !== 'runtime') read.add(name);
      if (reader === 'user' && !isListedByUser && env[name] === initial[name]) readByName.add(name);
    }
    return Reflect[trap](env, name);
  };
  process.env = new Proxy<NodeJS.ProcessEnv>(env, {
    get: trapName('get'),
    has: trapName('has'),
    getOwnPropertyDescriptor: trapName('getOwnPropertyDescriptor'),
    set: (_env, name, value) => Reflect.set(env, name, value),
    ownKeys() {
      if (afterLoading === undefined) {
        const reader = findReader();
        if (listsForUser(reader)) readAll();
        isListedByUser ||= reader === 'user';
      } else Object.assign(used, afterLoading);
      return Reflect.ownKeys(env);
    },
  });
  // A thread's copy is made by native code, which bypasses the proxy.
  const onThread = (): void => {
    if (findReader() !== 'runtime') readAll();
  };
  subscribe('worker_threads', onThread);
  syncBuiltinESMExports();
  // Loading can change a variable, for example from an env file, so both values count.
  const hashAll = (names: Iterable<string>): Record<string, string> =>
    Object.fromEntries(Array.from(names, (name) => [name, hashBriefly([initial[name], env[name]])]));
  try {
    const result = await load();
    Object.assign(used, hashAll(read));
    // A value that was set while loading, such as a temporary directory, may differ between shards on purpose.
    const named = [...readByName].filter((name) => name in initial || !(name in env));
    return [result, { present: Object.keys(initial).sort(), used, named }];
  } finally {
    afterLoading = hashAll(Object.keys(env));
    process.env = env;
    unsubscribe('worker_threads', onThread);
    syncBuiltinESMExports();
  }
}

/** Such a short hash shows a change, but doesn't give away a password, unless that is as short as a PIN. */
function hashBriefly(value: unknown): string {
  return digestOf(value).slice(0, 4);
}

/** The code that is reading `process.env`. A library is either called by a user's module, or is being imported. */
type Reader = 'user' | 'library for user' | 'library' | 'runtime';

function findReader(): Reader {
  const scripts = getCallSites(MAX_FRAMES)
    .slice(2)
    // Each loaded copy of barksim wraps Node's functions in a proxy. See `traps.ts`.
    .filter(({ functionName, scriptName }) => functionName !== 'apply' || !isBarksimBuild(toFile(scriptName)))
    .flatMap(({ scriptName }) => toFile(scriptName) || []);
  const [caller = ''] = scripts;
  const userModules = listUserModules();
  if (userModules.includes(caller)) return 'user';
  const reader = STARTERS.has(caller) ? (scripts.find((each) => !isNode(each)) ?? caller) : caller;
  if (isNode(reader) || isBarksimBuild(reader)) return 'runtime';
  return userModules.some((file) => scripts.includes(file)) ? 'library for user' : 'library';
}

function toFile(scriptName: string): string {
  return scriptName.startsWith('file:') ? fileURLToPath(scriptName) : scriptName;
}

function isNode(script: string): boolean {
  return script.startsWith('node:');
}

/** Many libraries list the variables when they're imported, only to pick out their own. That isn't a copy. */
function listsForUser(reader: Reader): boolean {
  return reader === 'user' || reader === 'library for user';
}
