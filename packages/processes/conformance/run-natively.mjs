// @ts-check
/** Runs test files in real processes and caches the results in the suite's directory. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

/** How many files run concurrently. Most of them spend their time waiting for timers and sockets. */
const PARALLEL = 4;
const LIMIT_MILLIS = 60_000;

/**
 * @param {string} suite
 * @param {readonly string[]} files
 * @returns {Promise<Record<string, 'passed' | 'skipped' | 'failed'>>}
 */
export async function runNatively(suite, files) {
  const store = path.join(suite, `native-results-${process.version}.json`);
  /** @type {Record<string, 'passed' | 'skipped' | 'failed'>} */
  const results = fs.existsSync(store) ? JSON.parse(fs.readFileSync(store, 'utf8')) : {};
  const remaining = files.filter((file) => !Object.hasOwn(results, file));
  const runNext = async () => {
    for (let file = remaining.pop(); file !== undefined; file = remaining.pop()) {
      results[file] = await runFile(suite, file);
      fs.writeFileSync(store, JSON.stringify(results));
    }
  };
  await Promise.all(Array.from({ length: PARALLEL }, runNext));
  return results;
}

/**
 * @param {string} suite
 * @param {string} file
 * @returns {Promise<'passed' | 'skipped' | 'failed'>}
 */
function runFile(suite, file) {
  // Gives each file its own temporary directory.
  const env = { ...process.env, TEST_SERIAL_ID: file };
  return new Promise((resolve) =>
    execFile(
      process.execPath,
      [path.join(suite, 'test', 'parallel', file)],
      { env, timeout: LIMIT_MILLIS },
      (error, stdout) => {
        if (error !== null) resolve('failed');
        else resolve(/^1\.\.0 # Skipped/m.test(stdout) ? 'skipped' : 'passed');
      },
    ),
  );
}
