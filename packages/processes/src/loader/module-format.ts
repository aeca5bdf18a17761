/** Decides whether a file is an ES module or CommonJS: by its extension, its package, and at last its syntax. */
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import { projectMap } from '../current-project.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { compileModule, type ModuleFormat } from './compile-module.ts';
import { compilerOptionsOf, isTypeScript } from './find-module.ts';
import { SourceCache } from './source-cache.ts';

const COMMONJS_NAMES = /\b(?:__dirname|__filename|require\s*[(.]|module\.exports|exports\.\w+\s*=|export\s*=)/;

const formats = new SourceCache<ModuleFormat>();

/** `file` is a real path. */
export function formatOf(file: string, source: string): ModuleFormat {
  if (/\.m[jt]s$/.test(file)) return 'module';
  if (/\.c[jt]s$/.test(file)) return 'commonjs';
  return formats.get(file, source, () => outsideOfGuests(() => detectFormat(file, source)));
}

function detectFormat(file: string, source: string): ModuleFormat {
  // The code of `--eval` or of a worker belongs to no package.
  const type = path.basename(file) === '[eval]' ? undefined : packageTypeOf(path.dirname(file));
  if (type === 'module') return 'module';
  if (!isTypeScript(file)) return type === 'commonjs' || !hasModuleSyntax(source) ? 'commonjs' : 'module';
  // TypeScript has `import` and `export` in both formats.
  const isDeclared = type === 'commonjs' || /^(?:commonjs|node)/i.test(compilerOptionsOf(file)?.module ?? '');
  if (!isDeclared && !COMMONJS_NAMES.test(source)) return 'module';
  try {
    return compileModule(file, source, 'commonjs').usesImportMeta ? 'module' : 'commonjs';
  } catch {
    // It has a top-level await, or an error that the other format reports too.
    return 'module';
  }
}

/** As in Node.js, a file is an ES module if CommonJS does not allow its syntax. */
function hasModuleSyntax(source: string): boolean {
  if (!/\b(?:import|export|await)\b/.test(source)) return false;
  try {
    vm.compileFunction(source.replace(/^#!.*/, ''), ['exports', 'require', 'module', '__filename', '__dirname']);
    return false;
  } catch {
    return true;
  }
}

const packageTypes = projectMap<string, unknown>();

/** Returns the field `type` of the nearest `package.json`. */
export function packageTypeOf(directory: string): unknown {
  if (packageTypes.has(directory)) return packageTypes.get(directory);
  const parent = path.dirname(directory);
  if (parent === directory || path.basename(directory) === 'node_modules') return undefined;
  const manifest = path.join(directory, 'package.json');
  if (!fs.existsSync(manifest)) return packageTypeOf(parent);
  const { type } = JSON.parse(fs.readFileSync(manifest, 'utf8').trim()) as { type?: unknown };
  packageTypes.set(directory, type);
  return type;
}
