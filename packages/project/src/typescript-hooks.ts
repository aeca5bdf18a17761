/**
 * Module hooks that load the TypeScript files of the user, always as ES modules. Node.js can call them in this thread
 * (`registerHooks`) or from a thread of their own (`register`), so they never wait for a promise.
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
import { compileTypeScript } from '@barksim/processes/compile-typescript';
import { clearResolverCaches, compilerOptionsOf, findModule, isTypeScript } from '@barksim/processes/find-module';
import type { OxcError } from 'oxc-transform';

/** In Node.js 20, the hooks' thread has no `import.meta.resolve` to find this module. */
let decoratorsUrl: string;
/** The `package.json` of the package that answers to the name `barksim`. */
let manifestUrl: string;
/** The query parameter with which `importUserModule` has last loaded a file again. */
let lastReload: string | undefined;

/** Node.js calls this with the `data` of `register`. */
export function initialize(data: { readonly manifestUrl: string; readonly decoratorsUrl: string }): void {
  ({ manifestUrl, decoratorsUrl } = data);
}

type Awaitable<Value> = Value | Promise<Value>;

/** Finds imports that end with `.js`, `.ts` or no extension, and gives all importers the same copy of barksim. */
export function resolve(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: (specifier: string, context?: Partial<ResolveHookContext>) => Awaitable<ResolveFnOutput>,
): Awaitable<ResolveFnOutput> {
  if (/^barksim(\/|$)/.test(specifier)) {
    checkEntry(specifier);
    return nextResolve(specifier, { ...context, parentURL: manifestUrl });
  }
  // Hooks in this thread also get `require`, which finds its files by itself and accepts no URL.
  if (context.conditions.includes('require')) return nextResolve(specifier, context);
  const { parentURL } = context;
  if (parentURL?.startsWith('file:') !== true || parentURL.includes('/node_modules/'))
    return nextResolve(specifier, context);
  const found = /^\.{0,2}\//.test(specifier) ? findPath(specifier, parentURL) : findAlias(specifier, parentURL);
  // A file that is loaded again must not get the old versions of the files that it imports.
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

/** Returns the URL of a file of the project that `paths` or `baseUrl` of `tsconfig.json` name. */
function findAlias(specifier: string, parentURL: string): URL | undefined {
  const importer = fileURLToPath(parentURL);
  if (!isTypeScript(importer) || isBuiltin(specifier)) return undefined;
  const { paths, baseUrl } = compilerOptionsOf(importer) ?? {};
  const found = (paths ?? baseUrl) === undefined ? undefined : findModule(specifier, importer, 'import').path;
  return found === undefined || found.includes('node_modules') ? undefined : pathToFileURL(found);
}

/** Compiles TypeScript. The source map is part of the code, so that stack traces name the lines of the user. */
export function load(
  url: string,
  context: LoadHookContext,
  nextLoad: (url: string, context?: Partial<LoadHookContext>) => Awaitable<LoadFnOutput>,
): Awaitable<LoadFnOutput> {
  // In a thread of their own, the hooks have no other way to notice that the project has changed.
  const reload = reloadOf(url) ?? lastReload;
  if (reload !== lastReload) clearResolverCaches();
  lastReload = reload;
  if (!/^file:[^?#]+\.m?tsx?([?#]|$)/.test(url)) return nextLoad(url, context);
  const file = fileURLToPath(url);
  const { code, map, errors } = compileTypeScript(file, fs.readFileSync(file, 'utf8'), 'module');
  const [error] = errors;
  if (error !== undefined) throw syntaxError(error);
  const inlineMap = Buffer.from(JSON.stringify(map)).toString('base64');
  // At the end, which keeps the lines.
  const helpers = code.includes('babelHelpers.')
    ? `import { DECORATOR_HELPERS as babelHelpers } from ${JSON.stringify(decoratorsUrl)};`
    : '';
  return {
    format: 'module',
    source: `${code}${helpers}\n//# sourceMappingURL=data:application/json;base64,${inlineMap}`,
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
