// @ts-check
/**
 * Renews docs/images/failure-*.webp: the page of a lost reply to COMMIT in examples/orders. Needs a build, Chromium and
 * PostgreSQL.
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
const VIEWPORT = { width: 1_360, height: 900 };
const SCALE = 1.5;

/**
 * Finds and shrinks the failure in a copy of the example.
 * @param {string} directory
 * @returns {string} the path of its page
 */
function writePage(directory) {
  fs.cpSync(path.join(WORKSPACE_ROOT, 'examples/orders'), directory, {
    recursive: true,
    filter: (file) => !['node_modules', 'failures'].includes(path.basename(file)),
  });
  // The lost update would come first.
  const shop = path.join(directory, 'src/shop.ts');
  fs.writeFileSync(shop, fs.readFileSync(shop, 'utf8').replace(/(?<=tx\.select\(\).*);/, ".for('update');"));
  const modules = path.join(directory, 'node_modules');
  fs.mkdirSync(path.join(modules, '.bin'), { recursive: true });
  fs.symlinkSync(BARKSIM, path.join(modules, 'barksim'));
  for (const name of ['drizzle-orm', 'pg'])
    fs.symlinkSync(path.join(BARKSIM, 'node_modules', name), path.join(modules, name));
  // The page then names the command as `npx barksim`.
  const program = path.join(modules, '.bin/barksim');
  fs.symlinkSync(path.join(BARKSIM, 'bundle/main.js'), program);
  const args = 'fuzz orders --bail --workers 1 --out sim/failures'.split(' ');
  spawnSync(process.execPath, [program, ...args], { cwd: directory, stdio: 'inherit' });
  const [page] = fs.readdirSync(path.join(directory, 'sim/failures')).filter((name) => name.endsWith('.html'));
  if (page === undefined) throw new Error('the campaign has written no page');
  return path.join(directory, 'sim/failures', page);
}

const { chromium } = createRequire(path.join(BARKSIM, 'package.json'))('playwright-core');
const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-screenshots-'));
const browser = await chromium.launch({ executablePath: findBrowser(), args: ['--no-sandbox'] });
try {
  const url = pathToFileURL(writePage(directory)).href;
  for (const colorScheme of ['light', 'dark']) {
    const page = await browser.newPage({ viewport: VIEWPORT, deviceScaleFactor: SCALE, colorScheme });
    await page.goto(url);
    // The text beside the picture names this fault. The run may have an earlier one.
    await page.getByRole('row', { name: /Fault: .*COMMIT/ }).click();
    await page.mouse.move(0, 0);
    // The lists scroll to the selected event in later frames.
    await page.waitForTimeout(1_000);
    // Playwright itself writes no WebP.
    const session = await page.context().newCDPSession(page);
    const clip = { x: 0, y: 0, ...VIEWPORT, scale: SCALE };
    const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 85, clip });
    fs.writeFileSync(path.join(WORKSPACE_ROOT, `docs/images/failure-${colorScheme}.webp`), data, 'base64');
  }
} finally {
  await browser.close();
  fs.rmSync(directory, { recursive: true });
}
