/** Reads the HTML report's scripts and styles, which `rolldown.config.ts` builds. */
import fs from 'node:fs';

type PagePart = 'page.css' | `${'program' | 'built-in-simulator' | 'packed-simulator'}${'.js' | '-notices.txt'}`;

export function readPagePart(name: PagePart): string {
  // The path is relative to the bundle, which is where this module runs.
  return fs.readFileSync(new URL(`./page/${name}`, import.meta.url), 'utf8');
}
