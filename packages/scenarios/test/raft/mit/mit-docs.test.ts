/**
 * Compares the tables of docs/internals/mit-tests.md with the scenarios. The measured values are not compared.
 *
 * `npx vitest run mit-docs -u` generates the table of tests, and measures again.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { isUpdatingSnapshots } from '../../../../../test-kit.ts';
import { mitScenarios } from './labs/index.ts';
import { LONGEST_LOG } from './labs/lab-observer.ts';
import type { LabSettings } from './labs/lab-settings.ts';
import * as names from './labs/property-names.ts';

const PAGE = fileURLToPath(new URL('../../../../../docs/internals/mit-tests.md', import.meta.url));
const TABLE = /<!-- tests -->\n.*?<!-- end of tests -->/s;

/** Returns `20` or `14 to 20`. */
function formatRange(counts: readonly number[]): string {
  const [lowest, highest] = [Math.min(...counts), Math.max(...counts)];
  return lowest === highest ? `${lowest}` : `${lowest} to ${highest}`;
}

function row(scenario: Scenario, seeds: number): string {
  let reports = [runSeed(scenario, '0')];
  const { budgets, maxLogEntries, maxSnapshotChars } = reports[0]!.plan.settings as LabSettings;
  if (budgets.length > 0 || maxLogEntries !== null) {
    reports = Array.from({ length: seeds }, (_, seed) => runSeed(scenario, `${seed}`));
  }
  const measured = (name: string): string => formatRange(reports.map(({ coverage }) => coverage[name] ?? 0));
  const limits = budgets.map(({ name, atLeast, atMost }) => {
    const limit = atMost === null ? `at least ${atLeast}` : `at most ${atMost}`;
    return [`${name.replaceAll('-', ' ')}: ${limit}`, measured(`mit/${name}`)];
  });
  if (maxLogEntries !== null) limits.push([`entries in a log: at most ${maxLogEntries}`, measured(LONGEST_LOG)]);
  if (maxSnapshotChars !== null) limits.push([`characters of a snapshot: at most ${maxSnapshotChars}`, 'within']);
  const title = /^MIT 6\.5840, (.*?)\. /m.exec(scenario.description)![1]!;
  const cells = [
    `\`${scenario.name}\``,
    title,
    scenario.summary,
    limits.map(([limit]) => limit).join('; '),
    limits.map(([, count]) => count).join('; '),
  ];
  return `| ${cells.join(' | ')} |`;
}

function withoutMeasured(table: string): string {
  return table.replaceAll(/[^|\n]*\|$/gm, '');
}

it('docs/internals/mit-tests.md lists all tests with their budgets', async (context) => {
  const measures = isUpdatingSnapshots(context);
  const table = [
    '<!-- tests -->',
    '| scenario | test | what it checks | budget | measured |',
    '|---|---|---|---|---|',
    ...mitScenarios.map((scenario) => row(scenario, measures ? 20 : 1)),
    '<!-- end of tests -->',
  ].join('\n');
  const page = readFileSync(PAGE, 'utf8');
  if (measures) await expect(page.replace(TABLE, () => table)).toMatchFileSnapshot(PAGE);
  else expect(withoutMeasured(TABLE.exec(page)![0])).toBe(withoutMeasured(table));
});

it('docs/internals/mit-tests.md documents exactly the properties of the tests', () => {
  const documented = readFileSync(PAGE, 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('| `mit/') && !/^\| `mit\/\d/.test(line));
  expect(documented.map((line) => line.split('`')[1]).toSorted()).toEqual(Object.values(names).toSorted());
});
