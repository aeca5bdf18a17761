/** String replacements applied as a process loads its files, to plant bugs in a program or patch its dependencies. */
import fs from 'node:fs';
import { ContractError } from '@barksim/sim-core';
import { findInstalled } from '../program-files.ts';

/** Maps each original string to its replacement. */
export type Replacements = Readonly<Record<string, string>>;

/** Returns the replacements keyed by absolute path. Throws ContractError if a file or string isn't found. */
export function findReplacements(
  program: string,
  inProgram: Replacements,
  inPackages: Readonly<Record<string, Replacements>>,
): Readonly<Record<string, Replacements>> {
  const byFile = { [program]: inProgram };
  for (const [name, texts] of Object.entries(inPackages)) byFile[findPackageFile(program, name)] = texts;
  for (const [file, texts] of Object.entries(byFile)) checkReplacements(file, Object.keys(texts));
  return byFile;
}

/** Finds a file in an installed package, even if the package doesn't export it. */
function findPackageFile(program: string, name: string): string {
  const file = findInstalled(program, name);
  if (file === undefined || !fs.statSync(file).isFile())
    throw new ContractError(`cannot patch ${name}: expected a file in an installed package, such as ws/lib/sender.js`);
  return fs.realpathSync(file);
}

/** Throws ContractError unless the file contains each string exactly once. */
function checkReplacements(file: string, texts: readonly string[]): void {
  for (const text of texts) {
    const count = fs.readFileSync(file, 'utf8').split(text).length - 1;
    if (count !== 1)
      throw new ContractError(
        `cannot replace ${JSON.stringify(text)} in ${file}: expected it to occur once, not ${count} times`,
      );
  }
}
