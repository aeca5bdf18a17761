export { withStory } from './story/tell-story.ts';
export { tellEvents } from './story/tell-events.ts';
export type { ToldEvent } from './story/told-event.ts';
export { describeFault } from './rendering/fault-text.ts';
export { escapeMarkup } from './rendering/markup.ts';
export { printable, withPrintableTexts } from './report/printable.ts';
export { nameRun } from './report/run-name.ts';
export { formatStory, storyInLines } from './report/story-text.ts';
export { describeTraceLine, formatTraceLines } from './rendering/trace-lines.ts';
export { describeFailure, type ReportOptions } from './report/violation-report.ts';
export { wrapped } from './report/wrapped.ts';
export { startDebugSession, type DebugSessionOptions } from './terminal/start-debug-session.ts';
export { startScreen, type ScreenOptions, type ScreenRun } from './screen/start-screen.ts';
export { ChangeError, type BranchChange } from './branches/change.ts';
export { openBranch, runBranch, type Branch } from './branches/run-branch.ts';
export { drawRisk, summarizeDecision, tellDecision } from './decision/describe-decision.ts';
export { findDecision, findDecisionInSteps, type Decision } from './decision/find-decision.ts';
export type { DecisionProgress, RiskPoint } from './decision/risk-meter.ts';
export { failureIn } from './failure-in.ts';
export { nameTarget, targetOfFailure, targetOfSeed, type DebugTarget } from './target.ts';
export { DebugCursor, type DebugNode } from './cursor/debug-cursor.ts';
export type { EventCriterion, EventVocabulary } from './cursor/event-criterion.ts';
export { DebugSession, type CommandAnswer } from './session/debug-session.ts';
export { createPalette, PLAIN, type Style } from './rendering/palette.ts';
export { describeChange, type ChangeLine } from './rendering/changes.ts';
export { formatPath } from './rendering/paths.ts';
export type { LineStyle } from './rendering/trace-lines.ts';
export { replayWithBreak, type BreakOptions, type BreakReport } from './inspector/replay-with-break.ts';
export {
  EXPORT_FORMATS,
  exportFailure,
  MAX_EXPORTED_EVENTS,
  type ExportFormat,
  type ExportOptions,
} from './export/export-failure.ts';
export { startDebugAdapter, type DebugAdapterOptions } from './adapter/debug-adapter.ts';
