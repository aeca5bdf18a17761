/**
 * Packs a user's scenario file and its imports into one script, so that the HTML report can run it in the browser (see
 * `packed-modules.ts`). No bundler is needed, because the compiler that loads scenario files can also rewrite imports.
 */
import fs from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { findModule } from '@barksim/processes/find-module';
import { moduleRunnerTransformSync, transformSync } from 'oxc-transform';

/** Returns the packed script. Throws if a module can't run in a browser. */
export function packScenario(file: string): string {
  const ids = new Map<string, number>();
  const packed: string[] = [];
  const add = (module: string): number => {
    const known = ids.get(module);
    if (known !== undefined) return known;
    const id = ids.size;
    ids.set(module, id);
    const { code, dependencies } = compile(module);
    const imports = dependencies.map((name) => [name, /^barksim(\/|$)/.test(name) ? name : add(resolve(name, module))]);
    packed[id] = `{imports:${JSON.stringify(Object.fromEntries(imports))},execute:async(${PARAMETERS})=>{${code}\n}}`;
    return id;
  };
  add(path.resolve(file));
  return `globalThis.packedModules=[${packed.join(',')}];\n`;
}

/** The variables that `moduleRunnerTransformSync`'s output uses in place of `import` and `export`. */
const PARAMETERS = [
  '__vite_ssr_exports__',
  '__vite_ssr_import__',
  '__vite_ssr_exportAll__',
  '__vite_ssr_dynamic_import__',
].join(',');

function compile(module: string): { code: string; dependencies: readonly string[] } {
  const source = fs.readFileSync(module, 'utf8');
  const { code, errors } = transformSync(module, source, { sourceType: 'module' });
  const compiled = moduleRunnerTransformSync(module, code);
  const [error] = [...errors, ...compiled.errors];
  if (error !== undefined) throw new SyntaxError(error.message);
  return { code: compiled.code, dependencies: [...compiled.deps, ...compiled.dynamicDeps] };
}

function resolve(name: string, importer: string): string {
  if (isBuiltin(name)) throw new Error(`${importer} imports ${name}`);
  const { path: found, error } = findModule(name, importer, 'browser');
  if (found === undefined) throw new Error(error ?? `cannot find ${name}`);
  return found;
}
