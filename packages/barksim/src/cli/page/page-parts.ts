/** Reads the programs and styles of pages. `rolldown.config.ts` writes them. */
import fs from 'node:fs';

export type PagePart = 'page.css' | `${'program' | 'built-in-simulator' | 'packed-simulator'}${'.js' | '-notices.txt'}`;

export function readPagePart(name: PagePart): string {
  // This module is in the bundle too.
  return fs.readFileSync(new URL(`./page/${name}`, import.meta.url), 'utf8');
}
