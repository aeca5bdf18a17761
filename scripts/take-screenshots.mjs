// @ts-check
/**
 * Retakes the screenshots in docs/images, or only those named as arguments. Needs a build, Chromium and PostgreSQL. It
 * uses the Inter and JetBrains Mono fonts if they're installed.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
// oxlint-disable-next-line eslint/no-restricted-imports -- the script must look where the tests look
import { findBrowser } from '../packages/view/test/support/find-browser.mjs';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';

const BARKSIM = path.join(WORKSPACE_ROOT, 'packages/barksim');
const MAIN = path.join(BARKSIM, 'bundle/main.js');
const LAPTOP = { width: 1_366, height: 768 };
const SCALE = 1.5;

/**
 * @typedef {object} Picture
 * @property {string} name the file name prefix
 * @property {string} command writes one page to `OUT`
 * @property {string} [example] the folder of the project in which the command runs. Default: this repository
 */

const OUT = 'barksim-failures/pictures';

/** @type {Picture[]} */
const PICTURES = [
  // The same run as in `npm run demo`.
  { name: 'figure-8', command: `fuzz raft/swarm --bug R1 --only-harm --bail --workers 1 --out ${OUT}` },
  { name: 'race', command: `fuzz orders --bail --workers 1 --out ${OUT}`, example: 'examples/orders' },
];

/**
 * Copies an example, and links what it needs.
 * @param {string} example
 * @param {string} directory
 * @returns {string} the executable to run, so that pages show their commands as `npx barksim`
 */
function installExample(example, directory) {
  fs.cpSync(path.join(WORKSPACE_ROOT, example), directory, {
    recursive: true,
    filter: (file) => !['node_modules', 'failures'].includes(path.basename(file)),
  });
  const modules = path.join(directory, 'node_modules');
  fs.mkdirSync(path.join(modules, '.bin'), { recursive: true });
  fs.symlinkSync(BARKSIM, path.join(modules, 'barksim'));
  for (const name of ['drizzle-orm', 'express', 'pg'])
    fs.symlinkSync(path.join(BARKSIM, 'node_modules', name), path.join(modules, name));
  const program = path.join(modules, '.bin/barksim');
  fs.symlinkSync(MAIN, program);
  return program;
}

/**
 * Built-in scenarios run in this repository, so that the paths of their sources are the same on every machine.
 * @param {Picture} picture
 * @param {string} directory for the copy of an example
 * @returns {string} the path of its page
 */
function writePage({ command, example }, directory) {
  const cwd = example === undefined ? WORKSPACE_ROOT : directory;
  const program = example === undefined ? MAIN : installExample(example, directory);
  const out = path.join(cwd, OUT);
  fs.rmSync(out, { recursive: true, force: true });
  fs.mkdirSync(out, { recursive: true });
  const env = { ...process.env, npm_lifecycle_event: example === undefined ? 'barksim' : '' };
  spawnSync(process.execPath, [program, ...command.split(' ')], { cwd, env, stdio: 'inherit' });
  const page = fs.readdirSync(out).find((name) => name.endsWith('.html'));
  if (page === undefined) throw new Error(`\`barksim ${command}\` didn't write a page`);
  return path.join(out, page);
}

const names = process.argv.slice(2);
const { chromium } = createRequire(path.join(BARKSIM, 'package.json'))('playwright-core');
const projects = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-screenshots-'));
const browser = await chromium.launch({ executablePath: findBrowser(), args: ['--no-sandbox'] });
try {
  for (const picture of PICTURES.filter(({ name }) => names.length === 0 || names.includes(name))) {
    const { name } = picture;
    const url = pathToFileURL(writePage(picture, path.join(projects, name))).href;
    for (const colorScheme of ['light', 'dark']) {
      const page = await browser.newPage({ viewport: LAPTOP, deviceScaleFactor: SCALE, colorScheme });
      await page.goto(url);
      await page.getByRole('listbox').waitFor();
      await page.mouse.move(0, 0);
      // The lists scroll to the selected event in later frames.
      await page.waitForTimeout(1_000);
      // Playwright's own screenshot API doesn't support WebP.
      const session = await page.context().newCDPSession(page);
      const clip = { x: 0, y: 0, ...LAPTOP, scale: SCALE };
      const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 85, clip });
      fs.writeFileSync(path.join(WORKSPACE_ROOT, `docs/images/${name}-${colorScheme}.webp`), data, 'base64');
    }
  }
} finally {
  await browser.close();
  fs.rmSync(projects, { recursive: true });
}
