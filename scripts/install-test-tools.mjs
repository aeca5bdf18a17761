// @ts-check
/** `npm run install-test-tools`: installs the programs without which some tests are skipped. It needs apt-get. */
import { spawnSync } from 'node:child_process';
// oxlint-disable-next-line eslint/no-restricted-imports -- the script must look where the tests look
import { findBrowser } from '../packages/barksim/test/support/find-browser.mjs';

const TOOLS = [
  // Without a font, the page has no text.
  { name: 'Chromium', packages: ['chromium', 'fonts-liberation'], isPresent: findBrowser() !== undefined },
  { name: 'strace', packages: ['strace'], isPresent: spawnSync('strace', ['-V']).status === 0 },
];

/** @param {string[]} args */
function aptGet(...args) {
  const line = ['env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', ...args];
  const [program, ...rest] = process.getuid?.() === 0 ? line : ['sudo', ...line];
  return spawnSync(program, rest, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;
}

const missing = TOOLS.filter(({ isPresent }) => !isPresent);
const packages = missing.flatMap((tool) => tool.packages);
if (missing.length === 0 || (aptGet('update') && aptGet('install', '--yes', '--no-install-recommends', ...packages))) {
  console.log(`${TOOLS.map(({ name }) => name).join(' and ')} are installed.`);
} else {
  console.error(
    `Cannot install ${missing.map(({ name }) => name).join(' and ')} with apt-get. Use the package manager of your ` +
      'system. For Chrome in an unusual place, set CHROMIUM to its path.',
  );
  process.exitCode = 3;
}
