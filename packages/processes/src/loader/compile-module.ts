/**
 * Compiles modules for simulated processes. Each file is compiled once, into a function. Every new or restarted process
 * calls that function again to get a fresh module instance.
 */
import inspector from 'node:inspector';
import type { SourceMapPayload } from 'node:module';
import vm from 'node:vm';
import { moduleRunnerTransformSync, type OxcError, type SourceMap } from 'oxc-transform';
import { addCounters, COUNTERS_PARAMETER } from '../code-coverage/add-counters.ts';
import { countersOf, isCounting, noteMarkedLines } from '../code-coverage/counting.ts';
import { locatorOf } from '../code-coverage/own-sources.ts';
import { checkLoop } from '../guest/busy-loops.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { compileBlockingCalls, PAUSES_NAME } from '../instrumentation/blocking-calls.ts';
import { addLoopCounters, CHECK_LOOP } from '../instrumentation/loop-counters.ts';
import { findNamedObjects } from '../isolation/own-changes.ts';
import type { SharedObject } from '../isolation/shared-object.ts';
import { isInPackage, registerSource } from '../source-positions.ts';
import { PAUSES } from '../threads/pauses.ts';
import { cacheBcryptRounds, RUN_ROUNDS, runRounds } from './bcrypt-rounds.ts';
import { compileTypeScript } from './compile-typescript.ts';
import { findDeclaredChecks } from './declared-checks.ts';
import { cachedOnDisk } from './disk-cache.ts';
import { DYNAMIC_IMPORT, FUNCTION, redirectEvaluatedImports } from './evaluated-imports.ts';
import { isTypeScript } from './find-module.ts';
import { inlineSourceMap } from './inline-source-map.ts';
import { SourceCache } from './source-cache.ts';
import { tracksStops, withStops } from './stopping-modules.ts';

export type ModuleFormat = 'module' | 'commonjs';

/** The compiler rewrites imports and exports to use these names, which come from Vite's module runner. */
const LINKING = '__vite_ssr_exports__, __vite_ssr_import__, __vite_ssr_exportAll__';
const IMPORT_META = '__vite_ssr_import_meta__';

/** Matches `import a, * as b from 'c'`. This has to be split in two, or the compiler would drop `a`. */
const DEFAULT_AND_NAMESPACE = /\bimport\s+([\w$]+)\s*,(\s*\*\s*as\s+[\w$]+\s+from\s*('[^'\n]*'|"[^"\n]*"))/g;
const AWAITED_IMPORT = /^(?:const \w+ = )?await __vite_ssr_import__\(/gm;
/** The body of the getter that the compiler generates for an export. */
const EXPORT_GETTER = /(?<=\(__vite_ssr_exports__, .*\n.*\n.*\n\tget\(\) \{\n\t\t)return .*;/g;
const LINE_END = /\r\n?|[\n\u2028\u2029]/;

export type ModuleFunction = (...parameters: readonly unknown[]) => unknown;

export interface CompiledModule {
  /** Returns a new function for the module, with its own `import()` and `Function`. */
  readonly instantiate: (importDynamically: unknown, functionConstructor: unknown) => ModuleFunction;
  /** The built-in objects that the module's code might patch. */
  readonly named: readonly SharedObject[];
  /** The names of the checks that the module makes by calling `always` from `barksim/inside`. */
  readonly checks: readonly string[];
  readonly usesImportMeta: boolean;
  /** The number of static imports that the module awaits. */
  readonly importCount: number;
}

export interface CompileOptions {
  readonly isRequired?: boolean;
  /** Whether a CommonJS JavaScript file can use `import` and `export`, as a TypeScript file can. */
  readonly isTranspiled?: boolean;
  /** Whether to omit decorator metadata even if `tsconfig.json` sets `emitDecoratorMetadata`. */
  readonly omitsMetadata?: boolean;
  readonly replace?: Readonly<Record<string, string>> | undefined;
}

/**
 * An alias for `Object.defineProperty`, in case a module shadows `Object`. It has the same length, so source maps stay
 * valid.
 */
const DEFINE_PROPERTY = '__barksim_defineOwn__';

const compiled = new SourceCache<CompiledModule>();

let areSourceMapsKept = false;

/** Inlines source maps into all code compiled from now on. Only debuggers need them. */
export function keepSourceMaps(): void {
  areSourceMapsKept = true;
}

/**
 * Compiles a module into a function. For an ES module the function is async, unless `isRequired` is set, because
 * `require` can't wait. Throws SyntaxError for invalid code, and ERR_REQUIRE_ASYNC_MODULE if a required module uses
 * top-level await.
 */
export function compileModule(
  file: string,
  source: string,
  format: ModuleFormat,
  { isRequired = false, isTranspiled = false, omitsMetadata = false, replace }: CompileOptions = {},
): CompiledModule {
  const isDebugged = areSourceMapsKept || inspector.url() !== undefined;
  const isCounted = isCounting() && !isInPackage(file);
  const variant = { format, isRequired, isTranspiled, omitsMetadata, isDebugged, isCounted };
  const key = `${file} ${Object.values(variant).join()} ${JSON.stringify(replace)}`;
  return compiled.get(key, source, () => {
    let text = source.replace(/^#!.*/, '');
    for (const [old, replacement] of Object.entries(replace ?? {})) text = text.replace(old, () => replacement);
    try {
      return compile(file, text, variant);
    } catch (error) {
      if (!isRequired) throw error;
      // This throws again unless top-level await was the only problem.
      compile(file, text, { ...variant, isRequired: false });
      const message = `require() cannot be used on an ESM graph with top-level await. Use import() instead: ${file}`;
      throw Object.assign(new Error(message), { code: 'ERR_REQUIRE_ASYNC_MODULE' });
    }
  });
}

interface Variant extends Required<Omit<CompileOptions, 'replace'>> {
  readonly format: ModuleFormat;
  readonly isDebugged: boolean;
  /** Whether the user's own code is instrumented for code coverage. */
  readonly isCounted: boolean;
}

/** A module rewritten as a function body. */
interface Rewritten {
  /** The function header and anything else that precedes the body. */
  readonly head: string;
  readonly source: string;
  /** The code with checks for infinite loops added. Missing if adding them overflowed the stack. */
  readonly withLoopCounters?: string;
  readonly maps: readonly SourceMapPayload[];
  readonly checks: readonly string[];
}

/** Returns the code from a compiler result and prepends its source map to `maps`. Throws on compile errors. */
function takeCode(
  file: string,
  result: { code: string; map?: SourceMap; errors: OxcError[] },
  maps: SourceMapPayload[],
): string {
  const [error] = result.errors;
  if (error !== undefined) throw new SyntaxError(`cannot compile ${file}: ${error.message}\n${error.codeframe}`);
  if (result.map !== undefined) maps.unshift(result.map as unknown as SourceMapPayload);
  return result.code;
}

/** Rewrites a module as a function body. Unlike TypeScript compilation, this is pure, so it can be cached on disk. */
function rewrite(file: string, javaScript: string, { format, isRequired, isTranspiled }: Variant): Rewritten {
  const maps: SourceMapPayload[] = [];
  const isEsModule = format === 'module';
  let source = javaScript;
  const checks = findDeclaredChecks(source, file.includes('node_modules'));
  const hasModuleSyntax =
    isEsModule || isTranspiled || (isTypeScript(file) && /^(?:import|export)\b(?!\()|\bimport\.meta/m.test(source));
  if (hasModuleSyntax) source = source.replace(DEFAULT_AND_NAMESPACE, 'import $1 from $3;import$2');
  // CommonJS code only needs linking if it calls `import()`, which isn't available in a `vm.Script`.
  if (hasModuleSyntax || /\bimport\s*\(/.test(source)) {
    const name = hasModuleSyntax ? 'module.mjs' : 'module.cjs';
    source = redirectEvaluatedImports(
      takeCode(file, moduleRunnerTransformSync(name, source, { sourcemap: true }), maps),
    );
    source = source.replaceAll(/Object\.defineProperty(?=\(__vite_ssr_exports__)/g, DEFINE_PROPERTY);
  }
  // Pad with spaces to keep the source map's columns valid.
  if (isRequired || !isEsModule) source = source.replaceAll('await __vite_ssr_import__(', '      __vite_ssr_import__(');
  let head = isEsModule
    ? `${isRequired ? '' : 'async '}function (${LINKING}, ${IMPORT_META}) {`
    : `function (exports, require, module, __filename, __dirname, ${LINKING}) {`;
  if (hasModuleSyntax) head += ` 'use strict';`;
  if (hasModuleSyntax && !isEsModule && source.includes('__vite_ssr_export')) {
    head += ` ${DEFINE_PROPERTY}(exports, '__esModule', { value: true });`;
    // With circular CommonJS imports, an export reads as undefined until it's initialized.
    source = source.replace(EXPORT_GETTER, 'try { $& } catch {}');
  }
  source = cacheBcryptRounds(source);
  try {
    return { head, source, withLoopCounters: addLoopCounters(source), maps, checks };
  } catch {
    return { head, source, maps, checks };
  }
}

function compile(file: string, text: string, variant: Variant): CompiledModule {
  const { format, isRequired, isTranspiled, omitsMetadata, isDebugged, isCounted } = variant;
  const maps: SourceMapPayload[] = [];
  const compiledTypes =
    isTypeScript(file) && outsideOfGuests(() => compileTypeScript(file, text, format, omitsMetadata));
  const javaScript = compiledTypes ? takeCode(file, compiledTypes, maps) : text;
  const key = `${file} ${format} ${isRequired} ${isTranspiled}`;
  const rewritten = cachedOnDisk(key, javaScript, () => rewrite(file, javaScript, variant));
  const { head, source, withLoopCounters, checks } = rewritten;
  maps.unshift(...rewritten.maps);
  const locate = isCounted ? outsideOfGuests(() => locatorOf(file, text, maps)) : undefined;
  const hasStops = tracksStops() && !isInPackage(file);
  registerSource(file, maps);
  const hasRounds = source.includes(RUN_ROUNDS);
  const build = (body: string): CompiledModule['instantiate'] => {
    const counted = locate && addCounters(body, format, locate);
    const esTopLevel = isRequired ? 'required' : 'async';
    const code = compileBlockingCalls(counted?.code ?? body, format === 'module' ? esTopLevel : 'commonjs');
    // Declared only where it's needed, so that it doesn't shift the first line of other modules.
    const rounds = hasRounds ? `${RUN_ROUNDS} = arguments[5], ` : '';
    const counters = counted ? COUNTERS_PARAMETER : '';
    const start =
      `(function (${PAUSES_NAME}, ${CHECK_LOOP}, ${DYNAMIC_IMPORT}, ${FUNCTION}${counters}) { ` +
      `const ${rounds}${DEFINE_PROPERTY} = Object.defineProperty; return ${head}`;
    const map =
      isDebugged && maps.length > 0 ? outsideOfGuests(() => inlineSourceMap(file, text, code, start.length)) : '';
    const create = new vm.Script(`${start}${code}\n}; })\n${map}`, { filename: file }).runInThisContext() as Function;
    if (hasStops) noteMarkedLines(file, (start + code).split(LINE_END));
    const module = counted && { file, lines: (start + code).split(LINE_END), places: counted.places };
    return (importDynamically, functionConstructor) =>
      create(PAUSES, checkLoop, importDynamically, functionConstructor, module && countersOf(module), runRounds);
  };
  let instantiate: CompiledModule['instantiate'];
  try {
    instantiate = build(
      hasStops
        ? addLoopCounters(outsideOfGuests(() => withStops(source, { file, text, maps, format })))
        : (withLoopCounters ?? addLoopCounters(source)),
    );
  } catch {
    // This throws again unless the error came from a misplaced loop counter or debugger hook.
    instantiate = build(source);
  }
  return {
    instantiate,
    named: findNamedObjects(source, file),
    checks,
    importCount: source.match(AWAITED_IMPORT)?.length ?? 0,
    usesImportMeta: source.includes(IMPORT_META),
  };
}
