/**
 * Compiles TypeScript with standard decorators using esbuild, because oxc doesn't support them. barksim uses the
 * project's copy of esbuild: few projects need it, and those that use tsx or Vitest usually have it already.
 */
import { execFileSync } from 'node:child_process';
import type { TransformResult } from 'oxc-transform';
import { findModule } from './find-module.ts';

/** A script that calls esbuild in a separate process, since its synchronous API would start a thread mid-run. */
const PROGRAM = `
  const [esbuild, source, options] = JSON.parse(fs.readFileSync(0, 'utf8'));
  require(esbuild).transform(source, options).then((result) => console.log(JSON.stringify(result)));`;

/** Compiles a file with the project's esbuild. Throws SyntaxError if esbuild isn't installed. */
export function compileStandardDecorators(file: string, source: string, compilerOptions: object): TransformResult {
  const options = {
    loader: file.endsWith('x') ? 'tsx' : 'ts',
    sourcefile: file,
    sourcemap: true,
    target: 'es2022',
    tsconfigRaw: { compilerOptions },
  };
  const input = JSON.stringify([findEsbuild(file), source, options]);
  const output = execFileSync(process.execPath, ['-e', PROGRAM], { input, encoding: 'utf8', maxBuffer: Infinity });
  const { code, map } = JSON.parse(output) as { code: string; map: string };
  return { code, map: JSON.parse(map), errors: [], helpersUsed: {} };
}

function findEsbuild(file: string): string {
  const { path } = findModule('esbuild', file, 'require');
  if (path !== undefined) return path;
  throw new SyntaxError(
    `standard decorators in ${file} need esbuild: run "npm install --save-dev esbuild", ` +
      'or set experimentalDecorators in tsconfig.json if they are legacy decorators',
  );
}
