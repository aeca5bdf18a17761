import type { LineSource } from '@barksim/debugger';

/** Returns the module URLs that the source-level debugger needs to load scenarios in its own thread. */
export function lineSourceOf(catalogUrl: string): LineSource {
  return { threadUrl: import.meta.resolve('./line-thread.js'), catalogUrl };
}
