/** Texts that a process sees replaced in its files: planted bugs in its program, and fixes in its packages. */
import fs from 'node:fs';
import { ContractError } from '@barksim/sim-core';
import { findInstalled } from '../program-files.ts';

/** New texts by old text. */
export type Replacements = Readonly<Record<string, string>>;

/** Returns the replacements by absolute path. Throws ContractError if a file or a text is not found. */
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

/** Also finds files that the package does not export. */
function findPackageFile(program: string, name: string): string {
  const file = findInstalled(program, name);
  if (file === undefined || !fs.statSync(file).isFile())
    throw new ContractError(`cannot patch ${name}: expected a file of an installed package, such as ws/lib/sender.js`);
  return fs.realpathSync(file);
}

/** Throws ContractError unless the file has each text exactly once. */
function checkReplacements(file: string, texts: readonly string[]): void {
  for (const text of texts) {
    const count = fs.readFileSync(file, 'utf8').split(text).length - 1;
    if (count !== 1)
      throw new ContractError(
        `cannot replace ${JSON.stringify(text)} in ${file}: expected it once, not ${count} times`,
      );
  }
}
