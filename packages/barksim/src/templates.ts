/** Reads the files that `barksim init` writes. They are real files, so that the type checker and the tests see them. */
import fs from 'node:fs';

// The bundle is as deep in the package as this directory.
export const PACKAGE: URL = new URL('../', import.meta.url);

export function readTemplate(name: string): string {
  return fs.readFileSync(new URL(`templates/${name}`, PACKAGE), 'utf8');
}
