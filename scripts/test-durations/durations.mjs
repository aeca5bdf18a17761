// @ts-check
/**
 * The committed duration of each test file, and the budget of each tier.
 *
 * Both are in reference units, so they mean roughly the same on fast and slow machines. One unit is how long a fixed
 * computation takes on the same machine during the same run (see `reporter.mjs`).
 */
import fs from 'node:fs';
import path from 'node:path';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

/** @typedef {'quick' | 'long'} Tier `npm test`, or `npm run test:long`, which includes the quick tests. */
/** @typedef {Record<string, number>} Durations Maps each test file's path to its duration in reference units. */

/** The limit on each tier's total duration. Try to make tests cheaper before you raise one. */
export const BUDGETS = { quick: 5_500, long: 71_000 };

/** @type {Tier} */
export const CURRENT_TIER = process.env['BARKSIM_LONG_TESTS'] === '1' ? 'long' : 'quick';

/** @param {Tier} tier */
function fileOf(tier) {
  return path.join(WORKSPACE_ROOT, 'scripts', 'test-durations', `${tier}.json`);
}

/**
 * @param {Tier} tier
 * @returns {Durations}
 */
export function readDurations(tier) {
  return JSON.parse(fs.readFileSync(fileOf(tier), 'utf8'));
}

/**
 * Updates the files that were measured, and drops those that no longer exist.
 *
 * @param {Tier} tier
 * @param {Durations} measured
 */
export function saveDurations(tier, measured) {
  const all = { ...readDurations(tier), ...measured };
  const files = Object.keys(all).filter((file) => fs.existsSync(path.join(WORKSPACE_ROOT, file)));
  fs.writeFileSync(fileOf(tier), `${JSON.stringify(all, files.sort(), 2)}\n`);
}

/** @param {Durations} durations */
export function totalOf(durations) {
  return Object.values(durations).reduce((sum, units) => sum + units, 0);
}

/** @param {{ moduleId: string }} testFile */
export function pathOf({ moduleId }) {
  return path.relative(WORKSPACE_ROOT, moduleId).replaceAll(path.sep, '/');
}
