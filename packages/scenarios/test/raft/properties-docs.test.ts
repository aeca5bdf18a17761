/** Compares the tables in docs/internals/raft-properties.md with `property-names.ts`. `-u` regenerates them. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const PAGE = `${ROOT}docs/internals/raft-properties.md`;
const TABLES = /<!-- properties -->\n(.*?)<!-- \/properties -->/s;
const DEFINITION = /\/\*\*((?:(?!\*\/).)*)\*\/\nexport const (\w+) = '(raft\/[^']+)'/gs;

const RAFT = 'packages/scenarios/src/raft';
const NODES = 'packages/barkfs-nodes/src/raft';
const NAMES_FILE = 'property-names.ts';

const SECTIONS = [
  ['Safety', 'raft/S'],
  ['Client operations', 'raft/C'],
  ['Liveness', 'raft/L'],
  ['Liveness of a healed majority', 'raft/core'],
] as const;

interface Definition {
  readonly constant: string;
  readonly name: string;
  readonly text: string;
}

const definitions = [...readFileSync(`${ROOT}${RAFT}/properties/${NAMES_FILE}`, 'utf8').matchAll(DEFINITION)].map(
  ([, comment, constant, name]): Definition => ({
    constant: constant!,
    name: name!,
    text: comment!.replaceAll(/\s*\n \* ?/g, ' ').trim(),
  }),
);

function filesIn(folder: string, recursive: boolean): string[] {
  const files = readdirSync(`${ROOT}${folder}`, { recursive, encoding: 'utf8' });
  return files.map((file) => `${folder}/${file.replaceAll(sep, '/')}`).sort();
}

const sources = [...filesIn(`${RAFT}/properties`, true), ...filesIn(RAFT, false), ...filesIn(NODES, true)]
  .filter((path) => path.endsWith('.ts') && basename(path) !== NAMES_FILE)
  .map((path) => ({ path, file: basename(path), text: readFileSync(`${ROOT}${path}`, 'utf8') }));

/** Returns links to the files that check the property. Node programs use a string literal, not the constant. */
function checkedIn({ constant, name }: Definition): string {
  const isUsed = new RegExp(`\\b${constant}\\b|'${name}'`);
  const files = sources.filter(({ text }) => isUsed.test(text));
  return files.map(({ file }) => `[${file}]`).join(', ');
}

function tables(): string {
  const sections = SECTIONS.map(([title, prefix]) => {
    const rows = definitions
      .filter(({ name }) => name.startsWith(prefix))
      .map((definition) => `| \`${definition.name}\` | ${definition.text} | ${checkedIn(definition)} |`);
    return `## ${title}\n\n| property | what must hold | checked in |\n|---|---|---|\n${rows.join('\n')}\n\n`;
  }).join('');
  const links = sources.filter(({ file }) => sections.includes(`[${file}]`));
  return `${sections}${links.map(({ file, path }) => `[${file}]: ../../${path}\n`).join('')}`;
}

describe('docs/internals/raft-properties.md', () => {
  it('has the definition of every property', async () => {
    expect(definitions.map(({ name }) => name).sort()).toEqual(Object.values(names).sort());
    const page = readFileSync(PAGE, 'utf8');
    expect(page).toMatch(TABLES);
    const expected = page.replace(TABLES, () => `<!-- properties -->\n${tables()}<!-- /properties -->`);
    await expect(expected).toMatchFileSnapshot(PAGE);
  });

  it('links every property to the file that checks it', () => {
    expect(definitions.filter((definition) => checkedIn(definition) === '')).toEqual([]);
  });
});
