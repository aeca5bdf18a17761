/** Determines whether a file is an ES module or CommonJS from its extension, then its package, then its syntax. */
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import { transformSync } from 'oxc-transform';
import { projectMap } from '../current-project.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { compileModule, type ModuleFormat } from './compile-module.ts';
import { compilerOptionsOf, isTypeScript } from './find-module.ts';
import { SourceCache } from './source-cache.ts';

const COMMONJS_NAMES = /\b(?:__dirname|__filename|require\s*[(.]|module\.exports|exports\.\w+\s*=|export\s*=)/;

const formats = new SourceCache<ModuleFormat>();
const needs = new SourceCache<boolean>();

/** Returns the module format of `file`, which is a path on the real disk. */
export function formatOf(file: string, source: string): ModuleFormat {
  if (/\.m[jt]s$/.test(file)) return 'module';
  if (/\.c[jt]s$/.test(file)) return 'commonjs';
  return formats.get(file, source, () => outsideOfGuests(() => detectFormat(file, source)));
}

function detectFormat(file: string, source: string): ModuleFormat {
  // Code evaluated by `--eval` or a worker doesn't belong to any package.
  const type = path.basename(file) === '[eval]' ? undefined : packageTypeOf(path.dirname(file));
  if (type === 'module') return 'module';
  if (!isTypeScript(file)) return type === 'commonjs' || !hasModuleSyntax(source) ? 'commonjs' : 'module';
  // TypeScript uses `import` and `export` in both formats.
  const isDeclared = type === 'commonjs' || /^(?:commonjs|node)/i.test(compilerOptionsOf(file)?.module ?? '');
  if (!isDeclared && !COMMONJS_NAMES.test(source)) return 'module';
  try {
    return compileModule(file, source, 'commonjs').usesImportMeta ? 'module' : 'commonjs';
  } catch {
    // Either the file uses top-level await, or compiling it as an ES module will report the same error.
    return 'module';
  }
}

/** Whether a real TypeScript file is CommonJS to Node.js, but still has module syntax once its types are stripped. */
export function needsLoader(file: string, source: string): boolean {
  return needs.get(file, source, () =>
    outsideOfGuests(() => {
      const isCommonJs =
        file.endsWith('.cts') || (file.endsWith('.ts') && packageTypeOf(path.dirname(file)) === 'commonjs');
      const options = { sourceType: 'commonjs', typescript: { onlyRemoveTypeImports: true } } as const;
      return isCommonJs && hasModuleSyntax(transformSync(file, source, options).code);
    }),
  );
}

/** As in Node.js, a file counts as an ES module if it doesn't parse as CommonJS. */
function hasModuleSyntax(source: string): boolean {
  if (!/\b(?:import|export|await)\b/.test(source)) return false;
  try {
    vm.compileFunction(source.replace(/^#!.*/, ''), ['exports', 'require', 'module', '__filename', '__dirname']);
    return false;
  } catch {
    return true;
  }
}

/** Returns the `type` field of the nearest `package.json`. */
export const packageTypeOf: (directory: string) => unknown = memoize((directory) => {
  const parent = path.dirname(directory);
  if (parent === directory || path.basename(directory) === 'node_modules') return undefined;
  const manifest = path.join(directory, 'package.json');
  if (!fs.existsSync(manifest)) return packageTypeOf(parent);
  return JSON.parse(fs.readFileSync(manifest, 'utf8').trim()).type;
}, projectMap());
