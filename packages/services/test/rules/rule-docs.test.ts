import { readFileSync } from 'node:fs';
import { NO_EXCEPTION, NO_RUNAWAY, RULES } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SERVICE_RULES } from '../../src/rules/rule-names.ts';

const PAGE = readFileSync(new URL('../../../../docs/reference/rules.md', import.meta.url), 'utf8');

const namesAt = (pattern: RegExp): string[] => Array.from(PAGE.matchAll(pattern), ([, name]) => name!);

it('docs/reference/rules.md has a heading for each rule, and lists them all in alphabetical order', () => {
  const headings = namesAt(/^### `(.+)`$/gm);
  expect(headings).toEqual(expect.arrayContaining([...RULES, ...SERVICE_RULES, NO_EXCEPTION, NO_RUNAWAY]));
  expect(namesAt(/^\| \[`(.+?)`\]/gm)).toEqual(headings.toSorted());
});
