/** Reads and writes the committed JSON files that hold failing seeds and runs. */
import fs from 'node:fs';

/** Maps each bug to a scenario and seed that expose it. */
export type FailingSeeds = Record<string, { readonly scenario: string; readonly seed: number }>;

export const KNOWN_BUGS_FILE = new URL('../../scenarios/test/golden/known-bugs.json', import.meta.url);

export function readJson<Content>(file: URL | string): Content {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Atomically sets one entry of a JSON object. Each entry has its own line, so a diff shows which bugs changed. */
export function saveEntry(file: URL, name: string, value: unknown): void {
  const entries = Object.entries({ ...readJson<object>(file), [name]: value });
  const lines = entries.map(([key, each]) => `  "${key}": ${JSON.stringify(each)}`);
  const temporary = new URL(`${file.href}.tmp`);
  fs.writeFileSync(temporary, `{\n${lines.join(',\n')}\n}\n`);
  fs.renameSync(temporary, file);
}
