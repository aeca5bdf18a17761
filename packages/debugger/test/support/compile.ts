/** Compiles TypeScript files with source maps into a folder that git ignores. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const RESULTS = fileURLToPath(new URL('../../.test-results', import.meta.url));

/** Returns a folder for a test's output. Imports there resolve the same way as in this package. */
export function buildFolder(name: string): string {
  const folder = join(RESULTS, name);
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** Throws the compiler's errors if the files do not compile. */
export function compile(files: readonly string[], outFolder: string): void {
  const options = [
    '--strict',
    '--module',
    'nodenext',
    '--target',
    'es2022',
    '--sourceMap',
    '--skipLibCheck',
    '--types',
    'node',
  ];
  const operands = ['--ignoreConfig', ...options, '--outDir', outFolder, ...files];
  const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');
  try {
    execFileSync(process.execPath, [compiler, ...operands], { encoding: 'utf8' });
  } catch (error) {
    throw new Error(`does not compile:\n${(error as { stdout: string }).stdout}`, { cause: error });
  }
}
