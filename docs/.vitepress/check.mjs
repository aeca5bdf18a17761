/** Checks the built site in Chromium, on a phone's screen. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { chromium } from 'playwright-core';
// oxlint-disable-next-line eslint/no-restricted-imports -- the check must look where the tests look
import { findBrowser } from '../../packages/view/test/support/find-browser.mjs';
import { DEMOS } from './demos.mjs';
import { BASE, readSidebar } from './pages.mjs';

/** @import { Page } from 'playwright-core' */

const DIST = path.join(import.meta.dirname, 'dist');
const ORIGIN = 'http://site.localhost';
const HOME = ORIGIN + BASE;
const PHONE = { width: 390, height: 844 };

const htmlFiles = fs
  .readdirSync(DIST, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll(path.sep, '/'))
  .filter((file) => file.endsWith('.html') && !file.startsWith('demos/'));

/** @type {Set<string>} */
const problems = new Set();

/** @param {string} file */
function read(file) {
  return fs.readFileSync(path.join(DIST, file), 'utf8');
}

/**
 * @param {string} url
 * @returns {string | undefined} the file that a static host would serve, if there is one
 */
function findFile(url) {
  if (!url.startsWith(HOME)) return undefined;
  const file = decodeURI(new URL(url).pathname).replace(/\/$/, '/index.html').slice(BASE.length);
  return fs.existsSync(path.join(DIST, file)) ? file : undefined;
}

/**
 * Serves the site from disk, and records errors and requests for anything else.
 *
 * @param {Page} page
 */
async function serveSite(page) {
  page.on('pageerror', (error) => problems.add(`${page.url()} throws: ${error.message}`));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.add(`${page.url()} logs an error: ${message.text()}`);
  });
  await page.route('**', (route) => {
    const url = route.request().url();
    const file = findFile(url);
    if (file !== undefined) return route.fulfill({ path: path.join(DIST, file) });
    problems.add(`${page.url()} requests ${url}, which isn't part of the site`);
    return route.abort();
  });
}

/**
 * @param {Page} page
 * @param {string} file
 */
async function checkWidth(page, file) {
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  if (width > PHONE.width) problems.add(`${file} is ${width} pixels wide, so it doesn't fit a phone`);
}

/**
 * Runs in the browser. Swaps in another page's body, which is much faster than loading that page.
 *
 * @param {string} html
 */
function showBody(html) {
  document.body = new DOMParser().parseFromString(html, 'text/html').body;
  /** @param {string} name */
  const valuesOf = (name) =>
    Array.from(document.body.querySelectorAll(`[${name}]`), (element) => element.getAttribute(name) ?? '');
  return { ids: valuesOf('id'), urls: ['href', 'src', 'srcset'].flatMap(valuesOf) };
}

/**
 * Checks the width, links, anchors and images of every page.
 *
 * @param {Page} page
 */
async function checkAllPages(page) {
  await page.goto(HOME, { waitUntil: 'networkidle' });
  /** @type {Map<string, ReturnType<typeof showBody>>} */
  const bodies = new Map();
  for (const file of htmlFiles) {
    bodies.set(file, await page.evaluate(showBody, read(file)));
    await checkWidth(page, file);
  }
  for (const [file, { urls }] of bodies) {
    for (const url of urls) {
      const { origin, href, hash } = new URL(url, HOME + file);
      if (origin !== ORIGIN) continue;
      const target = findFile(href);
      const anchor = decodeURIComponent(hash.slice(1));
      if (target === undefined) problems.add(`${file} refers to a missing file: ${url}`);
      else if (anchor && !bodies.get(target)?.ids.includes(anchor)) problems.add(`${file} has a dead anchor: ${url}`);
    }
  }
}

/** @param {Page} page */
async function checkDiagrams(page) {
  for (const file of htmlFiles.filter((each) => read(each).includes('class="diagram"'))) {
    await page.goto(HOME + file);
    for (const diagram of await page.locator('.diagram').all()) await diagram.locator('> svg').waitFor();
    await checkWidth(page, file);
  }
}

/**
 * Searches for the first page's title, and follows the result.
 *
 * @param {Page} page
 */
async function checkSearch(page) {
  const file = readSidebar()[0].items[0].link.slice(1).replace(/\.md$/, '.html');
  await page.goto(HOME + file);
  const title = await page.locator('h1').evaluate((heading) => heading.firstChild?.textContent ?? '');
  await page.goto(HOME, { waitUntil: 'networkidle' });
  await page.locator('#local-search button').click();
  await page.locator('#localsearch-input').fill(title);
  await page.locator(`a.result[href^="${BASE}${file}"]`).first().click();
  await page.locator('h1', { hasText: title }).waitFor();
}

/**
 * Opens a demo from the home page, and steps forward and back.
 *
 * @param {Page} page
 * @param {string} file
 */
async function checkDemo(page, file) {
  await page.goto(HOME);
  await page.locator(`.demos a[href$="${file}"]`).click();
  const first = await page.locator('#events').getAttribute('aria-activedescendant');
  const atFirst = page.locator(`#events[aria-activedescendant="${first}"]`);
  await page.locator('.stepper button').last().click();
  await atFirst.waitFor({ state: 'detached' });
  await page.locator('.stepper button').first().click();
  await atFirst.waitFor();
  await checkWidth(page, file);
}

const executablePath = findBrowser();
assert.ok(executablePath, 'Chromium is missing. Run `npm run install-test-tools`, or set CHROMIUM to its path.');
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
try {
  const page = await browser.newPage({ viewport: PHONE });
  // A busy machine may need more than the default of 30 s.
  page.setDefaultTimeout(120_000);
  await serveSite(page);
  await checkAllPages(page);
  await checkDiagrams(page);
  await checkSearch(page);
  for (const { file } of DEMOS) await checkDemo(page, file);
} finally {
  await browser.close();
  for (const problem of problems) console.error(problem);
}
console.log(`Checked ${htmlFiles.length} pages, the search and ${DEMOS.length} demos. Problems: ${problems.size}.`);
process.exitCode = Number(problems.size > 0);
