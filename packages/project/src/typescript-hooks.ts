/**
 * Module hooks that load the user's TypeScript files, always as ES modules. They never await anything, so that they
 * work both as synchronous hooks (`registerHooks`) and on a separate thread (`register`).
 */
import fs from 'node:fs';
import {
  isBuiltin,
  type LoadFnOutput,
  type LoadHookContext,
  type ResolveFnOutput,
  type ResolveHookContext,
} from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { MessagePort } from 'node:worker_threads';
import { compileTypeScript } from '@barksim/processes/compile-typescript';
import { clearResolverCaches, compilerOptionsOf, findModule, isTypeScript } from '@barksim/processes/find-module';
import { transformSync, type OxcError } from 'oxc-transform';

/** The decorator helpers' URL. It is passed in because Node.js 20 has no `import.meta.resolve` on the hooks thread. */
let decoratorsUrl: string;
/** The `package.json` of the package that `barksim` imports resolve to. */
let manifestUrl: string;
/** Receives the path of each JavaScript file that may be an ES module, except for dependencies. */
let loadedFiles: MessagePort;
/** The most recent value of the `reload` query parameter, which `importUserModule` adds to bypass the module cache. */
let lastReload: string | undefined;

/** Node.js calls this with the `data` passed to `register`. */
export function initialize(data: {
  readonly manifestUrl: string;
  readonly decoratorsUrl: string;
  readonly loadedFiles: MessagePort;
}): void {
  ({ manifestUrl, decoratorsUrl, loadedFiles } = data);
}

type Awaitable<Value> = Value | Promise<Value>;

/** Resolves imports that end in `.js`, `.ts` or no extension, and gives all importers the same copy of barksim. */
export function resolve(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: (specifier: string, context?: Partial<ResolveHookContext>) => Awaitable<ResolveFnOutput>,
): Awaitable<ResolveFnOutput> {
  if (/^barksim(\/|$)/.test(specifier)) {
    checkEntry(specifier);
    return nextResolve(specifier, { ...context, parentURL: manifestUrl });
  }
  // Synchronous hooks also see `require` calls, which do their own resolution and don't accept URLs.
  if (context.conditions.includes('require')) return nextResolve(specifier, context);
  const { parentURL } = context;
  if (parentURL?.startsWith('file:') !== true || parentURL.includes('/node_modules/'))
    return nextResolve(specifier, context);
  const found = /^\.{0,2}\//.test(specifier) ? findPath(specifier, parentURL) : findAlias(specifier, parentURL);
  // When a file is reloaded, reload its imports too.
  const reload = reloadOf(parentURL);
  if (reload !== undefined) found?.searchParams.set('reload', reload);
  return nextResolve(found?.href ?? specifier, context);
}

function reloadOf(url: string): string | undefined {
  return /[?&]reload=(\d+)/.exec(url)?.[1];
}

function checkEntry(specifier: string): void {
  const manifest = JSON.parse(fs.readFileSync(new URL(manifestUrl), 'utf8')) as { readonly exports: object };
  const entries = Object.keys(manifest.exports).map((subpath) => `barksim${subpath.slice(1)}`);
  if (!entries.includes(specifier)) throw new Error(`unknown import '${specifier}': expected ${entries.join(', ')}`);
}

function findPath(specifier: string, parentURL: string): URL | undefined {
  const url = new URL(specifier, parentURL);
  const { path: found } = findModule(fileURLToPath(url), fileURLToPath(parentURL), 'import');
  return found === undefined ? undefined : new URL(pathToFileURL(found).href + url.search + url.hash);
}

/** Resolves a specifier to a project file using `paths` or `baseUrl` from `tsconfig.json`. */
function findAlias(specifier: string, parentURL: string): URL | undefined {
  const importer = fileURLToPath(parentURL);
  if (!isTypeScript(importer) || isBuiltin(specifier)) return undefined;
  const { paths, baseUrl } = compilerOptionsOf(importer) ?? {};
  const found = (paths ?? baseUrl) === undefined ? undefined : findModule(specifier, importer, 'import').path;
  return found === undefined || found.includes('node_modules') ? undefined : pathToFileURL(found);
}

/** Compiles TypeScript with an inline source map, so that stack traces point to the original lines. */
export function load(
  url: string,
  context: LoadHookContext,
  nextLoad: (url: string, context?: Partial<LoadHookContext>) => Awaitable<LoadFnOutput>,
): Awaitable<LoadFnOutput> {
  // When the hooks run on a separate thread, a new `reload` value is the only sign that the project changed.
  const reload = reloadOf(url) ?? lastReload;
  if (reload !== lastReload) clearResolverCaches();
  lastReload = reload;
  const mayBeModule = /^file:[^?#]+\.m?js([?#]|$)/.test(url) && context.format !== 'commonjs';
  if (mayBeModule && !url.includes('/node_modules/')) loadedFiles.postMessage(fileURLToPath(url));
  if (!/^file:[^?#]+\.m?tsx?([?#]|$)/.test(url)) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const { code, map, errors } = compileTypeScript(file, fs.readFileSync(file, 'utf8'), 'module');
  const [error] = errors;
  if (error !== undefined) throw syntaxError(error);
  const inlineMap = Buffer.from(JSON.stringify(map)).toString('base64');
  // The import goes at the end so that line numbers don't shift.
  const helpers = code.includes('babelHelpers.')
    ? `import { DECORATOR_HELPERS as babelHelpers } from ${JSON.stringify(decoratorsUrl)};`
    : '';
  return {
    format: 'module',
    source: `${code}${helpers}\n//# sourceMappingURL=data:application/json;base64,${inlineMap}`,
    shortCircuit: true,
  };
}

/** Returns the first syntax error in a JavaScript module, with its position in the stack trace. */
export function findSyntaxError(file: string): SyntaxError | undefined {
  const [error] = transformSync(file, fs.readFileSync(file, 'utf8'), { sourceType: 'module' }).errors;
  return error && syntaxError(error);
}

/** Converts a compiler error to a SyntaxError. Its position is only available from the code frame. */
function syntaxError({ message, codeframe }: OxcError): SyntaxError {
  const error = new SyntaxError(message);
  const [, place] = /\[(.+:\d+:\d+)\]/.exec(codeframe ?? '') ?? [];
  error.stack = `SyntaxError: ${message}\n    at ${place}`;
  return error;
}
