// @ts-check
/**
 * Renews the pictures of pages in docs/images, or those whose names are the arguments. Needs a build, Chromium and
 * PostgreSQL. The pictures have the fonts Inter and JetBrains Mono, if they are installed.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
// oxlint-disable-next-line eslint/no-restricted-imports -- the script must look where the tests look
import { findBrowser } from '../packages/barksim/test/support/find-browser.mjs';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';

const BARKSIM = path.join(WORKSPACE_ROOT, 'packages/barksim');
const LAPTOP = { width: 1_366, height: 768 };
const SCALE = 1.5;

/**
 * @typedef {object} Picture
 * @property {string} name the start of its file names
 * @property {string} command writes one page to `OUT`
 * @property {string} [example] the folder of the project in which the command runs
 * @property {string} [selected] words of the event to select, if the page does not open with it
 */

const OUT = 'failures';

/** @type {Picture[]} */
const PICTURES = [
  { name: 'barkfs', command: `view barkfs/tour --out ${OUT}/tour.html`, selected: 'two primaries' },
  // The run of `npm run demo`.
  { name: 'figure-8', command: `fuzz raft/swarm --bug R1 --only-harm --bail --workers 1 --out ${OUT}` },
  { name: 'race', command: `fuzz orders --bail --workers 1 --out ${OUT}`, example: 'examples/orders' },
];

/**
 * Runs the command in a new project.
 * @param {Picture} picture
 * @param {string} directory
 * @returns {string} the path of its page
 */
function writePage({ command, example }, directory) {
  if (example !== undefined) {
    fs.cpSync(path.join(WORKSPACE_ROOT, example), directory, {
      recursive: true,
      filter: (file) => !['node_modules', 'failures'].includes(path.basename(file)),
    });
  }
  const modules = path.join(directory, 'node_modules');
  const out = path.join(directory, OUT);
  for (const folder of [path.join(modules, '.bin'), out]) fs.mkdirSync(folder, { recursive: true });
  fs.symlinkSync(BARKSIM, path.join(modules, 'barksim'));
  for (const name of ['drizzle-orm', 'express', 'pg'])
    fs.symlinkSync(path.join(BARKSIM, 'node_modules', name), path.join(modules, name));
  // The page then names the command as `npx barksim`.
  const program = path.join(modules, '.bin/barksim');
  fs.symlinkSync(path.join(BARKSIM, 'bundle/main.js'), program);
  spawnSync(process.execPath, [program, ...command.split(' ')], { cwd: directory, stdio: 'inherit' });
  const page = fs.readdirSync(out).find((name) => name.endsWith('.html'));
  if (page === undefined) throw new Error(`\`barksim ${command}\` has written no page`);
  return path.join(out, page);
}

const names = process.argv.slice(2);
const { chromium } = createRequire(path.join(BARKSIM, 'package.json'))('playwright-core');
const projects = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-screenshots-'));
const browser = await chromium.launch({ executablePath: findBrowser(), args: ['--no-sandbox'] });
try {
  for (const picture of PICTURES.filter(({ name }) => names.length === 0 || names.includes(name))) {
    const { name, selected } = picture;
    const url = pathToFileURL(writePage(picture, path.join(projects, name))).href;
    for (const colorScheme of ['light', 'dark']) {
      const page = await browser.newPage({ viewport: LAPTOP, deviceScaleFactor: SCALE, colorScheme });
      await page.goto(url);
      await page.getByRole('listbox').waitFor();
      if (selected !== undefined) await page.getByRole('option', { name: selected }).click();
      await page.mouse.move(0, 0);
      // The lists scroll to the selected event in later frames.
      await page.waitForTimeout(1_000);
      // Playwright itself writes no WebP.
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
