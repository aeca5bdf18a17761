/**
 * Compiles the modules of simulated processes, each file once. Each life of a process calls the compiled functions again,
 * so it gets fresh modules.
 */
import fs from 'node:fs';
import inspector from 'node:inspector';
import type { SourceMapPayload } from 'node:module';
import vm from 'node:vm';
import {
  moduleRunnerTransformSync,
  transformSync,
  type HelperMode,
  type OxcError,
  type SourceMap,
  type TransformOptions,
} from 'oxc-transform';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { findNamedObjects } from '../realm/own-changes.ts';
import type { SharedObject } from '../realm/shared-object.ts';
import { findDeclaredChecks } from './declared-checks.ts';
import { inlineSourceMap } from './inline-source-map.ts';
import type { ModuleFormat } from './resolve-module.ts';
import { registerSource } from './source-positions.ts';

const TYPESCRIPT: TransformOptions = {
  sourcemap: true,
  decorator: { legacy: true, emitDecoratorMetadata: true },
  // Compiled code finds them in `babelHelpers`.
  helpers: { mode: 'External' as HelperMode },
};

const COMMONJS_PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname', '__vite_ssr_dynamic_import__'];

/** The compiler turns imports and exports into uses of these names, as for the module runner of Vite. */
const ES_MODULE_PARAMETERS = [
  '__vite_ssr_exports__',
  '__vite_ssr_import__',
  '__vite_ssr_dynamic_import__',
  '__vite_ssr_exportAll__',
  '__vite_ssr_import_meta__',
];

export type ModuleFunction = (...parameters: readonly unknown[]) => unknown;

export interface CompiledModule {
  /** Returns a new function for the module. */
  readonly instantiate: () => ModuleFunction;
  /** The shared objects that its code names. */
  readonly named: readonly SharedObject[];
  /** The names of the checks in it. */
  readonly checks: readonly string[];
}

export interface CompileOptions {
  readonly isRequired?: boolean;
  /** Texts to replace in the file. */
  readonly replace?: Readonly<Record<string, string>> | undefined;
}

const compiled = new Map<string, CompiledModule>();

/**
 * The function of an ES module is async, unless it `isRequired` by CommonJS code, which cannot wait. Throws SyntaxError if
 * the file has errors, or if it has a top-level await although it is required.
 */
export function compileModule(file: string, format: ModuleFormat, options: CompileOptions = {}): CompiledModule {
  // Only debuggers need source maps in the code.
  const isDebugged = inspector.url() !== undefined;
  const key = `${file} ${JSON.stringify(options)} ${isDebugged}`;
  let module = compiled.get(key);
  if (module === undefined) compiled.set(key, (module = compile(file, format, options, isDebugged)));
  return module;
}

function compile(
  file: string,
  format: ModuleFormat,
  { isRequired = false, replace }: CompileOptions,
  isDebugged: boolean,
): CompiledModule {
  const maps: SourceMapPayload[] = [];
  const apply = ({ code, map, errors }: { code: string; map?: SourceMap; errors: OxcError[] }): string => {
    if (errors.length > 0)
      throw new SyntaxError(`cannot compile ${file}: ${errors[0]!.message}\n${errors[0]!.codeframe}`);
    if (map !== undefined) maps.unshift(map as unknown as SourceMapPayload);
    return code;
  };
  let source = outsideOfGuests(() => fs.readFileSync(file, 'utf8')).replace(/^#!.*/, '');
  for (const [text, replacement] of Object.entries(replace ?? {})) source = source.replace(text, () => replacement);
  const isEsModule = format === 'module';
  const sourceType = isEsModule ? 'module' : 'commonjs';
  if (/\.[cm]?tsx?$/.test(file)) source = apply(transformSync(file, source, { ...TYPESCRIPT, sourceType }));
  const checks = findDeclaredChecks(source, file.includes('node_modules'));
  // CommonJS code runs unchanged, unless it calls `import()`, which scripts cannot.
  if (isEsModule || /\bimport\s*\(/.test(source)) {
    const name = isEsModule ? 'module.mjs' : 'module.cjs';
    source = apply(moduleRunnerTransformSync(name, source, { sourcemap: true }));
  }
  // Keeps the columns, for the source map.
  if (isRequired) source = source.replaceAll('await __vite_ssr_import__(', '      __vite_ssr_import__(');
  registerSource(file, maps);
  const head = isEsModule
    ? `${isRequired ? '' : 'async '}function (${ES_MODULE_PARAMETERS.join(', ')}) { 'use strict';`
    : `function (${COMMONJS_PARAMETERS.join(', ')}) {`;
  const start = `(function () { return ${head}`;
  const map = isDebugged && maps.length > 0 ? outsideOfGuests(() => inlineSourceMap(file, source, start.length)) : '';
  const code = `${start}${source}\n}; })\n${map}`;
  const instantiate = new vm.Script(code, { filename: file }).runInThisContext() as () => ModuleFunction;
  return { instantiate, named: findNamedObjects(source, file), checks };
}
