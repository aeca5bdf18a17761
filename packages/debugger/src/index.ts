// Run model
export { DebugCursor } from './cursor/debug-cursor.ts';
export {
  describeNodes,
  detailsOf,
  listExposed,
  type EventDetails,
  type ExposedValue,
  type NodeDetails,
} from './cursor/event-details.ts';
export { describePosition, inWords, predicateOf, type EventSentence, type RunMessage } from './model/run-event.ts';
export { abbreviate, byImportance, joinSentences } from './model/short-sentences.ts';
export type { NetworkSplit } from './model/partitions.ts';
export { LATER_EVENTS, RunModel } from './model/run-model.ts';
export type { FieldChange, FieldTable, FieldValue, RunFields } from './model/run-fields.ts';
export type { RunOperation } from './model/run-operations.ts';
export { buildOverview, type NodePhase, type OverviewEvent, type RunOverview } from './model/run-overview.ts';
export { findTurningPoints } from './model/turning-points.ts';
export { reportedStoryOf, storyOf, toSavedStory, withStory } from './story/build-story.ts';
export type { BranchChange } from './branches/change.ts';
export { failureIn, runBranch, type Branch } from './branches/run-branch.ts';

// Text
export { describeEntryChange } from './rendering/file-text.ts';
export { formatBody, formatJson, isJson } from './calls/format-body.ts';
export { escapeMarkup } from './rendering/markup.ts';
export { createPalette, PLAIN, type Style } from './rendering/palette.ts';
export { RunNodes } from './model/run-nodes.ts';
export { describeTraceLine, formatTraceLines } from './rendering/trace-lines.ts';
export { formatLatency, shortened } from './rendering/values.ts';
export { printable, withPrintableTexts } from './rendering/printable.ts';
export { nameRun } from './report/run-name.ts';
export { storyInLines } from './report/story-text.ts';
export { describeFailure, type ReportOptions } from './report/violation-report.ts';
export { wrapped } from './rendering/wrapped.ts';

// Front ends
export { nameTarget, targetOfFailure, targetOfSeed, type DebugTarget, type LineSource } from './target.ts';
export type * from './lines/line-types.ts';
export { traceHandlers } from './lines/start-thread.ts';
export { isTracingThread, serveLines } from './lines/serve-lines.ts';
export { StopTracker } from './lines/stop-tracker.ts';
export { startDebugSession } from './terminal/start-debug-session.ts';
export { startScreen, type ScreenRun } from './screen/start-screen.ts';
export { startDebugAdapter } from './adapter/debug-adapter.ts';
export { replayWithBreak } from './inspector/replay-with-break.ts';
export {
  EXPORT_FORMATS,
  exportFailure,
  MAX_EXPORTED_EVENTS,
  type ExportFormat,
  type ExportOptions,
} from './export/export-failure.ts';
export { saveFilesAtRestarts } from './export/save-files.ts';
export type * from './model/run-activity.ts';
