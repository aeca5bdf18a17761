/** Links the packages that a reader of the documentation has installed. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { MAIN, workingDirectory } from './spawn-barksim.ts';

const VITEST = fileURLToPath(new URL('..', import.meta.resolve('vitest')));
const EXPRESS = fileURLToPath(new URL('.', import.meta.resolve('express')));

/** Links development dependencies of barksim. */
export function linkPackages(names: readonly string[]): void {
  for (const name of names) {
    const link = path.join(workingDirectory(), 'node_modules', name);
    fs.mkdirSync(path.dirname(link), { recursive: true });
    fs.symlinkSync(fileURLToPath(new URL(`../../node_modules/${name}`, import.meta.url)), link);
  }
}

export function installPackages(): void {
  const bin = path.join(workingDirectory(), 'node_modules/.bin');
  fs.mkdirSync(bin, { recursive: true });
  fs.symlinkSync(path.dirname(path.dirname(MAIN)), path.join(bin, '../barksim'));
  fs.symlinkSync(VITEST, path.join(bin, '../vitest'));
  fs.symlinkSync(EXPRESS, path.join(bin, '../express'));
  fs.symlinkSync(MAIN, path.join(bin, 'barksim'));
  fs.symlinkSync(path.join(VITEST, 'vitest.mjs'), path.join(bin, 'vitest'));
}
