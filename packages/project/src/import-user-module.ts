/** Imports the user's config and scenario files, which can be TypeScript or JavaScript. */
import module from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { describeError, SEED_LIMIT_MILLIS } from '@barksim/fuzzer';
import { onProjectChange } from '@barksim/processes/current-project';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { ContractError, ScenarioError, trapModules } from '@barksim/sim-core';
import { rereadEnvironment } from '@barksim/wire';
import { UsageError } from './usage-error.ts';

const OWN_MANIFEST = new URL('../package.json', import.meta.url).href;

let registration: Promise<void> | undefined;
/** The user's JavaScript files that the current import has loaded, newest first. */
let loadedFiles: string[] = [];
const userModules = new Set<string>();

/** Returns the paths of all files that the config and the scenarios have imported, except for installed packages. */
export function listUserModules(): string[] {
  return [...userModules];
}

/**
 * Lets Node.js import the user's TypeScript files. Only the first call has any effect. Imports of `barksim` then
 * resolve to the package whose `package.json` is at `manifestUrl`, by default the one that this code is bundled into.
 */
export function registerTypeScriptHooks(manifestUrl: string = OWN_MANIFEST): Promise<void> {
  return (registration ??= register(manifestUrl));
}

async function register(manifestUrl: string): Promise<void> {
  // Do this first, before a user module can hold on to an unpatched Node.js function.
  trapModules();
  const { createHooks } = await import('./typescript-hooks.ts');
  const onLoad = (file: string, mayBeModule: boolean): void => {
    userModules.add(file);
    if (mayBeModule) loadedFiles.unshift(file);
  };
  module.registerHooks(createHooks(manifestUrl, onLoad));
}

/** Appended to import URLs to bypass the ES module cache when one process runs several commands. */
let reloadCount = 0;

onProjectChange(() => {
  if (registration === undefined) return;
  reloadCount += 1;
  userModules.clear();
  // Known Node.js limitation: an imported file that is just `module.exports = require(…)` is empty when reloaded.
  const { cache } = module.createRequire(import.meta.url);
  for (const file of Object.keys(cache)) if (!file.includes('node_modules')) delete cache[file];
});

/** Imports a module. On failure, throws a UsageError that points to the failing source line under `directory`. */
export async function importUserModule(file: string, directory: string): Promise<Readonly<Record<string, unknown>>> {
  await registerTypeScriptHooks();
  declareEnvFiles(directory);
  // The module may put secrets into `process.env`.
  const loading = importFile(file, directory).finally(rereadEnvironment);
  // Worker threads don't need a timeout here, because the campaign already enforces one.
  return isMainThread ? withinLimit(loading, file) : loading;
}

/** Rejects with UsageError if loading times out. */
function withinLimit<Module>(loading: Promise<Module>, file: string): Promise<Module> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      const advice = 'Look for a top-level await in it or in the files it imports';
      const cause = `timed out after ${SEED_LIMIT_MILLIS / 1_000} s. ${advice}`;
      reject(new UsageError(`cannot load ${path.relative('', file)}: ${cause}`));
    }, SEED_LIMIT_MILLIS);
    void loading.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

async function importFile(file: string, directory: string): Promise<Readonly<Record<string, unknown>>> {
  const query = reloadCount === 0 ? '' : `?reload=${reloadCount}`;
  // Files from earlier imports can't be the cause of an error in this one.
  loadedFiles = [];
  try {
    return (await import(pathToFileURL(file).href + query)) as Record<string, unknown>;
  } catch (error) {
    if (error instanceof SyntaxError) await locateSyntaxError(error, directory);
    const line = error instanceof Error ? innermostLine(error.stack ?? '', directory) : undefined;
    const place = line === undefined ? '' : ` (${line})`;
    const description = error instanceof ContractError ? error.message : describeError(error);
    const [message] = (error instanceof ScenarioError ? error.problem : description).split('\n');
    throw new UsageError(`cannot load ${path.relative('', file)}: ${message}${place}`);
  }
}

/**
 * Adds the position that Node.js omits from a syntax error in an ES module, by parsing the loaded files again. Changes
 * the error itself, because Node.js may throw it again for a later import without loading anything.
 */
async function locateSyntaxError(error: SyntaxError, directory: string): Promise<void> {
  if (innermostLine(error.stack ?? '', directory) !== undefined) return;
  const files = loadedFiles.filter((file) => file.startsWith(directory + path.sep));
  const { findSyntaxError } = await import('./typescript-hooks.ts');
  const found = files.map(findSyntaxError).find((each) => each !== undefined);
  if (found !== undefined) Object.assign(error, { message: found.message, stack: found.stack });
}

/** Matches `at f (/path/store.ts:3:29)`, `at file:///path/store.js:3:29`, and `/path/store.ts:3` in a syntax error. */
const PLACES = /^(?: +at (?:.*\(|async )?)?((?:file:\/\/|\/|[A-Z]:\\).*?)(:\d+(?::\d+)?)\)?$/gm;

/** Returns the innermost stack frame's location under `directory`, skipping dependencies. */
function innermostLine(stack: string, directory: string): string | undefined {
  for (const [, location, line] of stack.matchAll(PLACES) as Iterable<[string, string, string]>) {
    const file = location.startsWith('file:') ? fileURLToPath(location) : location;
    if (file.startsWith(directory + path.sep) && !file.includes('node_modules')) return path.relative('', file) + line;
  }
  return undefined;
}
