// @ts-check
/**
 * `npm run check-packages`: packs both packages and checks that they're ready to publish. It runs publint and
 * arethetypeswrong, and looks for the readme, the license and the native binaries. `-- --out FOLDER` keeps the
 * tarballs.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { packPackages, PUBLISHED } from './packages/pack-packages.mjs';

/**
 * Both packages are ES modules, which these resolution modes don't support.
 *
 * @type {readonly unknown[]}
 */
const IGNORED_RESOLUTIONS = ['node10', 'node16-cjs'];

/** Only jest gets these CommonJS files. Node.js loads the ES modules even for `require`, so the ESM types are right. */
const FOR_JEST = /\/bundle\/(jest-refusal|inside)\.cjs$/;
const IGNORED_MESSAGE = 'EXPORTS_TYPES_INVALID_FORMAT';

/** The binaries must load with glibc 2.34, as in RHEL 9. Ubuntu 22.04 and Debian 12 have later versions. */
const OLDEST_GLIBC_MINOR = 34;

/**
 * @param {string} tarball barksim's tarball
 * @returns {string[]} one line for each problem with the native binaries
 */
function problemsOfNativeParts(tarball) {
  const archive = gunzipSync(fs.readFileSync(tarball)).toString('latin1');
  const missing = ['supervisor', 'confine'].filter(
    (part) => !archive.includes(`/native/built/${part}-${process.arch}-`),
  );
  if (missing.length > 0) return missing.map((part) => `native/${part} is not built: pack on Linux, with a C compiler`);
  // A binary lists the symbol versions it needs as plain strings.
  const minor = Math.max(...Array.from(archive.matchAll(/\0GLIBC_2\.(\d+)/g), ([, digits]) => Number(digits)));
  return minor > OLDEST_GLIBC_MINOR
    ? [`a native binary needs glibc 2.${minor}: use only functions that exist in 2.${OLDEST_GLIBC_MINOR}`]
    : [];
}

/**
 * @param {string} tarball
 * @returns {Promise<string[]>} a line for each problem
 */
async function problemsOf(tarball) {
  const data = fs.readFileSync(tarball);
  const contents = createPackageFromTarballData(data);
  const folder = `/node_modules/${contents.packageName}`;
  const missing = ['README.md', 'LICENSE'].filter((file) => !contents.fileExists(`${folder}/${file}`));

  const { messages, pkg = {} } = await publint({ strict: true, pack: { tarball: Uint8Array.from(data).buffer } });

  const analysis = await checkPackage(contents);
  const types = analysis.types ? analysis.problems : [{ kind: 'no types' }];
  const relevant = types
    .filter((problem) => !('resolutionKind' in problem) || !IGNORED_RESOLUTIONS.includes(problem.resolutionKind))
    .filter(
      (problem) => !('implementationFileName' in problem) || !FOR_JEST.test(String(problem.implementationFileName)),
    );
  return [
    ...missing.map((file) => `${file} is missing`),
    ...messages
      .filter(({ code, path: at }) => code !== IGNORED_MESSAGE || at[1] !== '.')
      .map((message) => `publint: ${formatMessage(message, pkg, { color: false })}`),
    ...relevant.map(({ kind, ...details }) => `arethetypeswrong: ${kind} ${JSON.stringify(details)}`),
  ];
}

const { values } = parseArgs({ options: { out: { type: 'string' } } });
const folder =
  values.out === undefined ? fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-packages-')) : path.resolve(values.out);
try {
  const tarballs = await packPackages(PUBLISHED, folder);
  const problems = problemsOfNativeParts(tarballs[0]).map((problem) => `barksim: ${problem}`);
  for (const [index, tarball] of tarballs.entries()) {
    for (const problem of await problemsOf(tarball)) problems.push(`${PUBLISHED[index]}: ${problem}`);
  }
  if (problems.length > 0) {
    console.error(problems.join('\n'));
    process.exitCode = 1;
  } else {
    console.log(`${PUBLISHED.join(' and ')} can be published.`);
  }
} finally {
  if (values.out === undefined) fs.rmSync(folder, { recursive: true });
}
