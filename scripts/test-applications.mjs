// @ts-check
/**
 * `npm run test:applications`: runs the cases in `applications/` against the barksim tarball. The README there
 * lists the options. Exits with 1 if a case fails, 2 for bad input, and 3 if the setup fails.
 */
import path from 'node:path';
import { parseArgs } from 'node:util';
import { installBarksim, installPackages, prepareSharedFolder, WORK } from './applications/folders.mjs';
import { CASES } from './applications/page.mjs';
import { runCase } from './applications/run-case.mjs';
import { packPackages } from './packages/pack-packages.mjs';

/** @import { Result } from './applications/run-case.mjs' */

const USAGE = 'Usage: npm run test:applications -- [CASE ...] [--seeds N|A..B] [--tarball FILE] [--install]';

function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seeds: { type: 'string', default: '40' },
      tarball: { type: 'string' },
      install: { type: 'boolean' },
    },
  });
  const [, first = '1', last] = /^(?:(\d{1,15})\.\.)?(\d{1,15})$/.exec(values.seeds) ?? [];
  const seeds = { first: Number(first), count: Number(last) - Number(first) + 1 };
  if (!(seeds.count > 0))
    throw new Error(`Invalid --seeds ${values.seeds}: expected a count, or a range such as 1..40.`);
  const names = CASES.map(({ name }) => name);
  const unknown = positionals.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown case "${unknown}": expected one of ${names.join(', ')}.`);
  const cases = CASES.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
  return { ...values, cases, seeds };
}

/** @param {Result} result */
function formatResult({ problems, figures }) {
  const cost =
    figures &&
    `${figures.answeredSeeds} of ${figures.seeds} seeds got a response, ${figures.defectSeeds} hit a known defect, ` +
      `${figures.medianMillis} ms and ${figures.growthKilobytes} kB per seed` +
      (figures.server === undefined ? '' : `, on ${figures.server}`);
  const verdict = [problems.length === 0 ? 'passes' : 'FAILS', cost].filter(Boolean).join(': ');
  return [verdict, ...problems].join('\n').replaceAll('\n', '\n    ');
}

/** @param {ReturnType<typeof readArguments>} options */
async function testApplications({ cases, seeds, tarball, install }) {
  await installPackages();
  await prepareSharedFolder();
  const [packed = ''] = tarball === undefined ? await packPackages(['barksim'], WORK) : [tarball];
  await installBarksim(path.resolve(packed));
  if (install === true) return 0;
  const failed = [];
  for (const [at, each] of cases.entries()) {
    process.stdout.write(`[${at + 1}/${cases.length}] ${each.name} `);
    const result = await runCase(each, seeds);
    console.log(formatResult(result));
    if (result.problems.length > 0) failed.push(each.name);
  }
  console.log(failed.length === 0 ? 'All cases passed.' : `These cases failed: ${failed.join(' ')}`);
  return failed.length === 0 ? 0 : 1;
}

let options;
try {
  options = readArguments();
  process.exitCode = await testApplications(options);
} catch (error) {
  const { message } = /** @type {Error} */ (error);
  console.error(options === undefined ? `${message}\n${USAGE}` : message);
  process.exitCode = options === undefined ? 2 : 3;
}
