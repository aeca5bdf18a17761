import type { LineSource } from '@barksim/debugger';

/** Returns what the line debugger needs to load the scenarios of a catalog. */
export function lineSourceOf(catalogUrl: string): LineSource {
  return { threadUrl: import.meta.resolve('./line-thread.js'), catalogUrl };
}
