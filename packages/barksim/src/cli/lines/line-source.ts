import type { LineSource } from '@barksim/debugger';

/** Returns the URLs that the line debugger needs to load a catalog's scenarios. */
export function lineSourceOf(catalogUrl: string): LineSource {
  return { threadUrl: import.meta.resolve('./line-thread.js'), catalogUrl };
}
