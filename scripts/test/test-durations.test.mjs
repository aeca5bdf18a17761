// @ts-check
import path from 'node:path';
import { expect, it } from 'vitest';
import { findLongTests, findTests } from '../bootstrap/test-summary.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { BUDGETS, pathOf, readDurations, totalOf } from '../test-durations/durations.mjs';
import { describeDurations } from '../test-durations/reporter.mjs';
import { sortLongestFirst } from '../test-durations/sequencer.mjs';

const TIERS = /** @type {const} */ (['quick', 'long']);

it.each(TIERS)('the committed durations of the %s tier fit its budget', (tier) => {
  expect(totalOf(readDurations(tier))).toBeLessThanOrEqual(BUDGETS[tier]);
});

it.each(TIERS)('every file of the %s tier has a committed duration', (tier) => {
  const durations = readDurations(tier);
  const leftOut = tier === 'quick' ? findLongTests(WORKSPACE_ROOT) : [];
  const missing = findTests(WORKSPACE_ROOT).filter((file) => !(file in durations) && !leftOut.includes(file));
  expect(missing, 'save them: see "Budgets" in CONTRIBUTING.md').toEqual([]);
});

it('the longest files start first, and those of a package stay together', () => {
  const durations = { 'a/short': 1, 'a/long': 50, 'b/short': 2, 'b/long': 90 };
  const files = ['a/new', ...Object.keys(durations)].map((file) => ({
    moduleId: path.join(WORKSPACE_ROOT, file),
    project: path.dirname(file),
  }));
  expect(sortLongestFirst(files, durations).map(pathOf)).toEqual(['b/long', 'b/short', 'a/long', 'a/short', 'a/new']);
});

it('a run ends with its ten slowest files, and warns if it is over budget', () => {
  const measured = Object.fromEntries(Array.from({ length: 12 }, (_, units) => [`file-${units}`, units]));
  const lines = describeDurations(measured, 500, 66).split('\n');
  expect(lines[1]).toBe('    5.5 s  file-11');
  expect(lines.slice(10)).toEqual([
    '    1.0 s  file-2',
    'These tests took 66 units of 500 ms. Their tier has a budget of 66.',
  ]);
  expect(describeDurations(measured, 500, 65)).toContain('over budget');
});
