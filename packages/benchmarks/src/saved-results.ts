/** Reads and writes the committed JSON files that hold failing seeds and runs. */
import fs from 'node:fs';

/** Maps each bug to a scenario and seed that expose it. */
export type FailingSeeds = Record<string, { readonly scenario: string; readonly seed: number }>;

export const KNOWN_BUGS_FILE = new URL('../../scenarios/test/golden/known-bugs.json', import.meta.url);

export function readJson<Content>(file: URL | string): Content {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Writes a JSON object with one entry per line, so that a diff shows which bugs changed. */
export function writeEntries(file: URL, entries: readonly (readonly [string, unknown])[]): void {
  const lines = entries.map(([name, value]) => `  "${name}": ${JSON.stringify(value)}`);
  fs.writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
}
