// @ts-check
/**
 * Renews the pictures of failures in docs/images: the lost note of README.md, and a lost reply to COMMIT in
 * examples/orders. Needs a build, Chromium and PostgreSQL.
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
const SCALE = 1.5;

/**
 * @typedef {object} Picture
 * @property {string} name the start of its file names
 * @property {string} scenario
 * @property {(directory: string) => void} writeProject
 * @property {RegExp} [selected] the row that the text beside the picture names, if the page does not open with it
 * @property {{ width: number, height: number }} viewport
 */

/** @type {Picture[]} */
const PICTURES = [
  {
    name: 'lost-note',
    scenario: 'notes',
    writeProject: writeFrontPageFiles,
    viewport: { width: 1_200, height: 860 },
  },
  {
    name: 'failure',
    scenario: 'orders',
    writeProject: copyOrders,
    selected: /Fault: .*COMMIT/,
    viewport: { width: 1_360, height: 900 },
  },
];

/** @param {string} directory */
function writeFrontPageFiles(directory) {
  const page = fs.readFileSync(path.join(WORKSPACE_ROOT, 'README.md'), 'utf8');
  for (const [, file = '', content = ''] of page.matchAll(/^```ts (\S+)\n(.*?)^```$/gms)) {
    fs.mkdirSync(path.dirname(path.join(directory, file)), { recursive: true });
    fs.writeFileSync(path.join(directory, file), content);
  }
  fs.writeFileSync(path.join(directory, 'package.json'), '{}');
}

/** @param {string} directory */
function copyOrders(directory) {
  fs.cpSync(path.join(WORKSPACE_ROOT, 'examples/orders'), directory, {
    recursive: true,
    filter: (file) => !['node_modules', 'failures'].includes(path.basename(file)),
  });
  // The lost update would come first.
  const shop = path.join(directory, 'src/shop.ts');
  fs.writeFileSync(shop, fs.readFileSync(shop, 'utf8').replace(/(?<=tx\.select\(\).*);/, ".for('update');"));
}

/**
 * Finds and shrinks the failure.
 * @param {Picture} picture
 * @param {string} directory
 * @returns {string} the path of its page
 */
function writePage({ scenario, writeProject }, directory) {
  writeProject(directory);
  const modules = path.join(directory, 'node_modules');
  fs.mkdirSync(path.join(modules, '.bin'), { recursive: true });
  fs.symlinkSync(BARKSIM, path.join(modules, 'barksim'));
  for (const name of ['drizzle-orm', 'express', 'pg'])
    fs.symlinkSync(path.join(BARKSIM, 'node_modules', name), path.join(modules, name));
  // The page then names the command as `npx barksim`.
  const program = path.join(modules, '.bin/barksim');
  fs.symlinkSync(path.join(BARKSIM, 'bundle/main.js'), program);
  const args = `fuzz ${scenario} --bail --workers 1 --out sim/failures`.split(' ');
  spawnSync(process.execPath, [program, ...args], { cwd: directory, stdio: 'inherit' });
  const [page] = fs.readdirSync(path.join(directory, 'sim/failures')).filter((name) => name.endsWith('.html'));
  if (page === undefined) throw new Error('the campaign has written no page');
  return path.join(directory, 'sim/failures', page);
}

const { chromium } = createRequire(path.join(BARKSIM, 'package.json'))('playwright-core');
const projects = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-screenshots-'));
const browser = await chromium.launch({ executablePath: findBrowser(), args: ['--no-sandbox'] });
try {
  for (const picture of PICTURES) {
    const { name, selected, viewport } = picture;
    const url = pathToFileURL(writePage(picture, path.join(projects, name))).href;
    for (const colorScheme of ['light', 'dark']) {
      const page = await browser.newPage({ viewport, deviceScaleFactor: SCALE, colorScheme });
      await page.goto(url);
      if (selected !== undefined) await page.getByRole('row', { name: selected }).click();
      await page.mouse.move(0, 0);
      // The lists scroll to the selected event in later frames.
      await page.waitForTimeout(1_000);
      // Playwright itself writes no WebP.
      const session = await page.context().newCDPSession(page);
      const clip = { x: 0, y: 0, ...viewport, scale: SCALE };
      const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 85, clip });
      fs.writeFileSync(path.join(WORKSPACE_ROOT, `docs/images/${name}-${colorScheme}.webp`), data, 'base64');
    }
  }
} finally {
  await browser.close();
  fs.rmSync(projects, { recursive: true });
}
