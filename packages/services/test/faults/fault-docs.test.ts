/** Checks that the tables in docs/reference/faults.md match the definitions. `-u` regenerates them. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { FAULT_DEFINITIONS, sortFaultKinds, type FaultDefinition } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SERVICE_FAULTS } from '../../src/faults/kinds/all.ts';

const ALL = sortFaultKinds([...FAULT_DEFINITIONS, ...SERVICE_FAULTS]);
const PAGE = fileURLToPath(new URL('../../../../docs/reference/faults.md', import.meta.url));
const TABLES = /<!-- kinds -->\n(.*?)<!-- \/kinds -->/s;

function row({ kind, summary, fields, isMomentary, damagesDurable, impairs, cuts, source }: FaultDefinition): string {
  const names = fields.map((field) => `\`${field.name}\`${field.default === undefined ? '' : '?'}`).join(', ');
  const notes = [
    ...(isMomentary === true ? ['no duration'] : []),
    ...(damagesDurable === undefined ? [] : ['damages']),
    ...(impairs === undefined && cuts === undefined ? [] : ['impairs']),
  ].join(', ');
  return `| \`${kind}\` | ${summary} | ${names} | ${notes} | ${source} |`;
}

function tables(): string {
  const families = [...new Set(ALL.map(({ family }) => family))];
  return families
    .map((family) => {
      const rows = ALL.filter((definition) => definition.family === family).map(row);
      const heading = `### ${family[0]!.toUpperCase()}${family.slice(1)}`;
      const header = '| kind | what happens | fields | notes | source |\n|---|---|---|---|---|';
      return `${heading}\n\n${header}\n${rows.join('\n')}\n\n`;
    })
    .join('');
}

it('docs/reference/faults.md matches the definition of every fault kind', async () => {
  const page = readFileSync(PAGE, 'utf8');
  expect(page).toMatch(TABLES);
  await expect(page.replace(TABLES, () => `<!-- kinds -->\n${tables()}<!-- /kinds -->`)).toMatchFileSnapshot(PAGE);
});
