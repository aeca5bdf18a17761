/**
 * Module hooks that load the TypeScript files of the user, always as ES modules. Node.js can call them in this thread
 * (`registerHooks`) or from a thread of their own (`register`), so they never wait for a promise.
 */
import fs from 'node:fs';
import type { LoadFnOutput, LoadHookContext, ResolveFnOutput, ResolveHookContext } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { findModule } from '@barksim/processes/find-module';
import { transformSync, type OxcError } from 'oxc-transform';

type Awaitable<Value> = Value | Promise<Value>;

/** Finds imports that end with `.js`, `.ts` or no extension, and gives all importers the same copy of barksim. */
export function resolve(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: (specifier: string, context?: Partial<ResolveHookContext>) => Awaitable<ResolveFnOutput>,
): Awaitable<ResolveFnOutput> {
  if (/^barksim(\/|$)/.test(specifier)) return nextResolve(specifier, { ...context, parentURL: import.meta.url });
  const { parentURL } = context;
  if (!/^\.{0,2}\//.test(specifier) || parentURL?.startsWith('file:') !== true || parentURL.includes('/node_modules/'))
    return nextResolve(specifier, context);
  const url = new URL(specifier, parentURL);
  const { path: found } = findModule(fileURLToPath(url), fileURLToPath(parentURL), 'import');
  return nextResolve(found === undefined ? specifier : pathToFileURL(found).href + url.search + url.hash, context);
}

/** Compiles TypeScript. The source map is part of the code, so that stack traces name the lines of the user. */
export function load(
  url: string,
  context: LoadHookContext,
  nextLoad: (url: string, context?: Partial<LoadHookContext>) => Awaitable<LoadFnOutput>,
): Awaitable<LoadFnOutput> {
  if (!/^file:[^?#]+\.m?tsx?([?#]|$)/.test(url)) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const { code, map, errors } = transformSync(file, fs.readFileSync(file, 'utf8'), {
    sourceType: 'module',
    sourcemap: true,
  });
  const [error] = errors;
  if (error !== undefined) throw syntaxError(error);
  const inlineMap = Buffer.from(JSON.stringify(map)).toString('base64');
  return {
    format: 'module',
    source: `${code}\n//# sourceMappingURL=data:application/json;base64,${inlineMap}`,
    shortCircuit: true,
  };
}

/** The compiler tells the position only in its code frame. */
function syntaxError({ message, codeframe }: OxcError): SyntaxError {
  const error = new SyntaxError(message);
  const [, place] = /\[(.+:\d+:\d+)\]/.exec(codeframe ?? '') ?? [];
  error.stack = `SyntaxError: ${message}\n    at ${place}`;
  return error;
}
