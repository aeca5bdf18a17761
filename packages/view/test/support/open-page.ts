/** Opens pages from disk in an offline headless browser. */
import fs from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import type { TestContext } from 'vitest';
import { skipForMissing } from '../../../../testing/test-kit.ts';
import { findBrowser } from './find-browser.mjs';

/** With these features, Chromium starts two more renderers for each context, which doubles its cost. */
const UNUSED_FEATURES = 'WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess';
/** The last flag replaces Playwright's list, so it repeats `PaintHolding`, which can affect early input. */
export const BROWSER_ARGS = ['--no-sandbox', '--disable-gpu', `--disable-features=${UNUSED_FEATURES},PaintHolding`];

let browser: Browser | undefined;

/** Closes the shared browser. Test files that open pages must call `afterAll(closeBrowser)`. */
export async function closeBrowser(): Promise<void> {
  await browser?.close();
  browser = undefined;
}

/** Returns a page's embedded data as decompressed JSON. */
export function readContent(file: string): string {
  const [, packed] = /id="content">([^<]*)/.exec(fs.readFileSync(file, 'utf8'))!;
  return gunzipSync(Buffer.from(packed!, 'base64')).toString();
}

/** Opens a page, or skips the test if no browser is installed. */
export async function openPage(context: TestContext, file: string, options: BrowserContextOptions = {}): Promise<Page> {
  const executablePath = findBrowser();
  if (executablePath === undefined)
    skipForMissing(context, 'Chromium', 'run `npm run install-test-tools`, or set CHROMIUM to the path of Chrome');
  browser ??= await chromium.launch({ executablePath, args: BROWSER_ARGS });
  const session = await browser.newContext({ offline: true, ...options });
  // This timeout only guards against hangs. A busy machine may need more than the default 30 s.
  session.setDefaultTimeout(240_000);
  const page = await session.newPage();
  await page.goto(pathToFileURL(file).href);
  return page;
}
