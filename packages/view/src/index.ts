/** Writes the pages of a failure and of a history. `page/` and `simulator/` run inside of the page of a failure. */
export { renderHistoryPage } from './history/render-history.ts';
export { renderPage, type PageParts } from './html/render-page.ts';
export type { FailureRun, PageContent, RunRecording } from './page/page-content.ts';
export { recordFailure, RECORDING_STEPS } from './html/record-failure.ts';
