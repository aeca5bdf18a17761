/** Module hooks that load the user's TypeScript files, always as ES modules. */
import fs from 'node:fs';
import {
  isBuiltin,
  type LoadFnOutput,
  type LoadHookSync,
  type ResolveFnOutput,
  type ResolveHookSync,
} from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileTypeScript } from '@barksim/processes/compile-typescript';
import { compilerOptionsOf, findModule, isTypeScript } from '@barksim/processes/find-module';
import { transformSync, type OxcError } from 'oxc-transform';

const DECORATORS_URL = import.meta.resolve('@barksim/processes/decorators');

/**
 * @param manifestUrl the `package.json` of the package that `barksim` imports resolve to
 * @param onLoad receives the path of each file, except for dependencies, and whether it may be a JavaScript ES module
 */
export function createHooks(
  manifestUrl: string,
  onLoad: (file: string, mayBeModule: boolean) => void,
): { resolve: ResolveHookSync; load: LoadHookSync } {
  const ownDirectory = new URL('.', manifestUrl).href;
  return {
    resolve: (...args) => resolve(manifestUrl, ...args),
    load(url, context, nextLoad) {
      const mayBeModule = /^file:[^?#]+\.m?js([?#]|$)/.test(url) && context.format !== 'commonjs';
      const isDependency = url.includes('/node_modules/') || url.startsWith(ownDirectory);
      if (url.startsWith('file:') && !isDependency) onLoad(fileURLToPath(url), mayBeModule);
      return /^file:[^?#]+\.m?tsx?([?#]|$)/.test(url) ? loadTypeScript(fileURLToPath(url)) : nextLoad(url, context);
    },
  };
}

/** Resolves imports that end in `.js`, `.ts` or no extension, and gives all importers the same copy of barksim. */
function resolve(
  manifestUrl: string,
  ...[specifier, context, nextResolve]: Parameters<ResolveHookSync>
): ResolveFnOutput {
  if (/^barksim(\/|$)/.test(specifier)) {
    checkEntry(specifier, manifestUrl);
    return nextResolve(specifier, { ...context, parentURL: manifestUrl });
  }
  // The hooks also see `require` calls, which do their own resolution and don't accept URLs.
  if (context.conditions.includes('require')) return nextResolve(specifier, context);
  const { parentURL } = context;
  if (parentURL?.startsWith('file:') !== true || parentURL.includes('/node_modules/'))
    return nextResolve(specifier, context);
  const found = /^\.{0,2}\//.test(specifier) ? findPath(specifier, parentURL) : findAlias(specifier, parentURL);
  // When a file is reloaded, reload its imports too.
  const reload = /[?&]reload=(\d+)/.exec(parentURL)?.[1];
  if (reload !== undefined) found?.searchParams.set('reload', reload);
  return nextResolve(found?.href ?? specifier, context);
}

function checkEntry(specifier: string, manifestUrl: string): void {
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
function loadTypeScript(file: string): LoadFnOutput {
  const { code, map, errors } = compileTypeScript(file, fs.readFileSync(file, 'utf8'), 'module');
  const [error] = errors;
  if (error !== undefined) throw syntaxError(error);
  const inlineMap = Buffer.from(JSON.stringify(map)).toString('base64');
  // The import goes at the end so that line numbers don't shift.
  const helpers = code.includes('babelHelpers.')
    ? `import { DECORATOR_HELPERS as babelHelpers } from ${JSON.stringify(DECORATORS_URL)};`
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
