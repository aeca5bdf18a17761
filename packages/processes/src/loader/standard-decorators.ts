/**
 * Compiles TypeScript with standard decorators, which oxc cannot. esbuild can. Few projects need it, and those that use tsx
 * or vitest usually have it, so barksim takes it from the project.
 */
import { execFileSync } from 'node:child_process';
import type { TransformResult } from 'oxc-transform';
import { findModule } from './find-module.ts';

/** A process of its own, because the synchronous API of esbuild would start a thread in the middle of a run. */
const PROGRAM = `
  const [esbuild, source, options] = JSON.parse(fs.readFileSync(0, 'utf8'));
  require(esbuild).transform(source, options).then((result) => console.log(JSON.stringify(result)));`;

/** Throws SyntaxError if the project has no esbuild. */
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
    `standard decorators in ${file} need esbuild: run "npm install --save-dev esbuild", or set experimentalDecorators in tsconfig.json if they are of that kind`,
  );
}
