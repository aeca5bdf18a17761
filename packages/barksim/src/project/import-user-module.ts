/** Imports modules of the user, in TypeScript or JavaScript: config files and scenario files. */
import module from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { describeError, SEED_LIMIT_MILLIS } from '@barksim/fuzzer';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { ScenarioError, trapModules } from '@barksim/sim-core';
import { HarnessError } from '../errors/harness-error.ts';
import { UsageError } from '../errors/usage-error.ts';

/** Undefined in Node.js 20. */
const { registerHooks } = module as { registerHooks?: (hooks: object) => void };

let areHooksRegistered = false;

/** Call this at most once, before any module of the user loads. */
export async function registerTypeScriptHooks(): Promise<void> {
  areHooksRegistered = true;
  // Before a module can keep a reference to a function of Node.js.
  trapModules();
  if (registerHooks === undefined) module.register(import.meta.resolve('./typescript-hooks.js'));
  else registerHooks(await import('./typescript-hooks.ts'));
}

/** Throws UsageError if the module cannot be loaded. The message names the line below `directory` that failed. */
export async function importUserModule(file: string, directory: string): Promise<Readonly<Record<string, unknown>>> {
  if (!areHooksRegistered) await registerTypeScriptHooks();
  declareEnvFiles(directory);
  const loading = importFile(file, directory);
  // The campaign watches its worker threads.
  return isMainThread ? withinLimit(loading, file) : loading;
}

/** Time to print an error. */
const EXIT_DELAY_MILLIS = 1_000;

/** Rejects with HarnessError if the file does not load. Then ends the process, which the file may keep running. */
function withinLimit<Module>(loading: Promise<Module>, file: string): Promise<Module> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      const advice = 'Look for a top-level await in it, and in the files that it imports';
      const cause = `it has not loaded after ${SEED_LIMIT_MILLIS / 1_000} s. ${advice}`;
      reject(new HarnessError(`cannot load ${path.relative('', file)}`, cause, {}));
      setTimeout(() => process.exit(), EXIT_DELAY_MILLIS).unref();
    }, SEED_LIMIT_MILLIS);
    void loading.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

async function importFile(file: string, directory: string): Promise<Readonly<Record<string, unknown>>> {
  try {
    return (await import(pathToFileURL(file).href)) as Record<string, unknown>;
  } catch (error) {
    const line = error instanceof Error ? innermostLine(error.stack ?? '', directory) : undefined;
    const place = line === undefined ? '' : ` (${line})`;
    const [message] = (error instanceof ScenarioError ? error.problem : describeError(error)).split('\n');
    throw new UsageError(`cannot load ${path.relative('', file)}: ${message}${place}`);
  }
}

/** Matches `at f (/path/store.ts:3:29)`, `at file:///path/store.js:3:29`, and `/path/store.ts:3` of a syntax error. */
const PLACES = /^(?: +at (?:.*\(|async )?)?((?:file:\/\/|\/|[A-Z]:\\).*?)(:\d+(?::\d+)?)\)?$/gm;

/** Returns the innermost line of a stack trace that is in `directory`, but not in a dependency. */
function innermostLine(stack: string, directory: string): string | undefined {
  for (const [, location, line] of stack.matchAll(PLACES) as Iterable<[string, string, string]>) {
    const file = location.startsWith('file:') ? fileURLToPath(location) : location;
    if (file.startsWith(directory + path.sep) && !file.includes('node_modules')) return path.relative('', file) + line;
  }
  return undefined;
}
