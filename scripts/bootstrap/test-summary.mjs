// @ts-check
/** The summary that `npm test` prints last. */
import fs from 'node:fs';
import path from 'node:path';
import { packageFolders } from './workspace.mjs';

/** vitest writes this file (see vitest.config.ts). */
const RESULTS = path.join('.test-results', 'results.json');

/** The statuses that vitest gives to skipped tests. */
const NOT_RUN = new Set(['pending', 'skipped', 'todo']);

/** The reason shown for a test that was skipped without going through test-kit.ts. */
const OTHER_SYSTEM = 'by a filter, or not for this operating system or version of Node.js';

/**
 * @typedef {object} TestResults
 * @property {number} passed
 * @property {string[]} failures failed tests, files that didn't load, and vitest's own failure
 * @property {{ file: string, reason: string }[]} skipped
 * @property {number} slow how many tests were left to `npm run test:long`; these don't count as skipped
 */

/**
 * Removes the previous results, so that they can't hide a vitest crash.
 *
 * @param {string} root
 */
export function removeTestResults(root) {
  fs.rmSync(path.join(root, RESULTS), { force: true });
}

/**
 * @param {string} root
 * @param {number} status the exit status of vitest
 * @returns {TestResults}
 */
export function readTestResults(root, status) {
  let report;
  try {
    report = JSON.parse(fs.readFileSync(path.join(root, RESULTS), 'utf8'));
  } catch {
    return { passed: 0, failures: ['the test runner did not finish'], skipped: [], slow: 0 };
  }
  /** @type {string[]} */
  const failures = [];
  const skipped = [];
  let slow = 0;
  for (const { name, status: fileStatus, assertionResults } of report.testResults) {
    const file = path.relative(root, name).replaceAll(path.sep, '/');
    const earlier = failures.length;
    for (const test of assertionResults) {
      if (test.status === 'failed') failures.push(`${file}: ${test.fullName.trim()}`);
      if (test.meta?.isSlow === true) slow += 1;
      else if (NOT_RUN.has(test.status) && fileStatus !== 'failed')
        skipped.push({ file, reason: test.meta?.reason ?? OTHER_SYSTEM });
    }
    if (fileStatus === 'failed' && failures.length === earlier) failures.push(`${file} cannot be loaded`);
  }
  if ((status !== 0 || !report.success) && failures.length === 0) failures.push('the test runner; its output is above');
  return { passed: report.numPassedTests, failures, skipped, slow };
}

/**
 * @param {string} root
 * @returns {string[]} the files that only `npm run test:long` loads
 */
export function findLongTests(root) {
  return findTests(root).filter((file) => file.includes('.long.test.'));
}

/**
 * @param {string} root
 * @returns {string[]} the test files of all packages
 */
export function findTests(root) {
  return packageFolders(root).flatMap((folder) =>
    fs
      .readdirSync(path.join(root, folder, 'test'), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.test\.(?:ts|mjs)$/.test(file))
      .map((file) => path.join(folder, 'test', file).replaceAll(path.sep, '/')),
  );
}

/**
 * @param {TestResults} results
 * @param {readonly string[]} longFiles files that weren't loaded, so their tests are missing from the totals
 * @returns {string} the failed tests, the skipped ones grouped by reason, and the totals on the last line
 */
export function formatTestSummary({ passed, failures, skipped, slow }, longFiles = []) {
  const lines = failures.map((failure) => `Failed: ${failure}`);
  const left = [slow > 0 && `${slow} slow tests`, longFiles.length > 0 && `${longFiles.length} *.long.test.ts files`];
  if (left.some(Boolean)) lines.push(`Left to \`npm run test:long\`: ${left.filter(Boolean).join(', and ')}`);
  for (const reason of new Set(skipped.map((test) => test.reason))) {
    const files = skipped.filter((test) => test.reason === reason).map((test) => test.file);
    lines.push(`Skipped, ${reason}`);
    for (const file of new Set(files)) lines.push(`  ${files.filter((other) => other === file).length} in ${file}`);
  }
  return ['', ...lines, `${passed} passed, ${failures.length} failed, ${skipped.length} skipped`].join('\n');
}
