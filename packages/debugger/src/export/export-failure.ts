/** Exports a failing run for other tools, and for issues and READMEs. */
import type { Failure, Scenario } from '@barksim/sim-core';
import { modelForStory } from '../story/origin-budget.ts';
import { buildStory } from '../story/build-story.ts';
import type { ExportedRun } from './exported-run.ts';
import { toJsonLines } from './json-lines.ts';
import { toMermaid } from './mermaid.ts';
import { toPerfetto } from './perfetto.ts';
import { toShiViz } from './shiviz.ts';
import { toSvg } from './svg.ts';

const FORMATS = {
  jsonl: toJsonLines,
  mermaid: toMermaid,
  svg: toSvg,
  perfetto: toPerfetto,
  shiviz: toShiViz,
} satisfies Readonly<Record<string, (run: ExportedRun) => string>>;

export type ExportFormat = keyof typeof FORMATS;

export const EXPORT_FORMATS = Object.keys(FORMATS) as readonly ExportFormat[];

/** Limits how long a full export takes. Every 20,000 events cost about 5 s of CPU time. */
export const MAX_EXPORTED_EVENTS = 100_000;

export interface ExportOptions {
  readonly format: ExportFormat;
  /** Whether to export all events up to the violation. By default, only the story's events are exported. */
  readonly isComplete?: boolean;
}

/** Returns the contents of the exported file. */
export function exportFailure(scenario: Scenario, failure: Failure, { format, isComplete }: ExportOptions): string {
  const maxEvents = isComplete === true ? MAX_EXPORTED_EVENTS : undefined;
  const model = modelForStory(scenario, failure);
  const { narration, chosenEvents } = buildStory(model, { ...failure, maxEvents });
  const allEvents = narration.describeEvents();
  const events = isComplete === true ? allEvents : chosenEvents();
  return FORMATS[format]({ failure, events, allEvents, operations: [...narration.operations.values()] });
}
