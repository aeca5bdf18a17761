// @ts-check
/** Locates the browser that the tests use. */
import fs from 'node:fs';
import path from 'node:path';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** On macOS and Windows, Chrome is not on PATH. */
const INSTALLED = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  ...[process.env.PROGRAMFILES, process.env['PROGRAMFILES(X86)'], process.env.LOCALAPPDATA].flatMap((folder) =>
    folder === undefined ? [] : path.join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe'),
  ),
];

/** @returns {string | undefined} the path of Chromium or Chrome */
export function findBrowser() {
  const folders = (process.env.PATH ?? '').split(path.delimiter);
  const files = NAMES.flatMap((name) => folders.map((folder) => path.join(folder, name)));
  return [process.env.CHROMIUM ?? '', ...files, ...INSTALLED].find((file) => file !== '' && fs.existsSync(file));
}
