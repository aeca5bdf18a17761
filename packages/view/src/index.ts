/** Generates HTML pages for runs and histories. The code in `page/` and `simulator/` runs in the browser. */
export { renderHistoryPage } from './history/render-history.ts';
export { filesOfFocus, readSources } from './html/read-sources.ts';
export { precomputeRun, PRECOMPUTING_STEPS } from './html/precompute-run.ts';
export { renderPage } from './html/render-page.ts';
export type { ShownRun } from './page/page-content.ts';
export type { SavedRun } from './simulator/simulator.ts';
