/** Reads the templates for `barksim init`. They are separate files so that they can be type-checked and tested. */
import fs from 'node:fs';

/** The barksim bundle includes a copy of this folder. */
const TEMPLATES = new URL('../../templates/', import.meta.url);

export function readTemplate(name: string): string {
  return fs.readFileSync(new URL(name, TEMPLATES), 'utf8');
}
