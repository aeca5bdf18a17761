/** Describes when a failure was decided, and what followed. */
import type { StoryLine, Timeline } from '@barksim/sim-core';
import { summaryOf } from '../model/run-event.ts';
import { RunModel } from '../model/run-model.ts';
import { storyOf } from '../story/tell-story.ts';
import type { Decision } from './find-decision.ts';
import type { RiskPoint } from './risk-meter.ts';

/** An event that raises the risk by less has not decided the failure. */
const MIN_RISE = 0.25;
/** Number of events before the decisive one that narrators see, because some sentences depend on them. */
const EVENTS_BEFORE = 1_000;

/** Such as `Decided at event 5365: 19 % -> 87 %`. */
export function summarizeDecision({ event, before, after }: Decision): string {
  if (event === 0) return `Decided by the plan: ${percent(after)} of its runs fail, whatever happens first`;
  const rise = `${percent(before)} -> ${percent(after)}`;
  return after - before >= MIN_RISE
    ? `Decided at event ${event}: ${rise}`
    : `Not decided by a single event: event ${event} raised the risk most, ${rise}`;
}

/** Returns the event that decided the failure, and the story of the failure from there on. */
export function tellDecision(timeline: Timeline, { event }: Decision): StoryLine[] {
  const model = new RunModel(timeline);
  const { lines } = storyOf(model);
  if (event === 0) return [...lines];
  const decisive = model
    .narrate(event - EVENTS_BEFORE, event)
    .describeEvents()
    .at(-1)!;
  // The sentence about a minor event has its messages already.
  const sent = decisive.isMinor ? '' : model.nodes.listSent(decisive.node, decisive.lines);
  const text = `${summaryOf(decisive)}${sent === '' ? '' : `; it sends ${sent}`}`;
  return [
    { eventIndex: event, atMicros: decisive.atMicros, text },
    ...lines.filter(({ eventIndex }) => eventIndex > event),
  ];
}

const BAR_WIDTH = 40;
/** Points that differ less from the one before are left out. */
const MIN_CHANGE = 0.1;

/** Draws the risk as bars, one for each event where it changes. */
export function drawRisk({ event: decisive, curve }: Decision): string[] {
  const shown: RiskPoint[] = [];
  for (const [position, point] of curve.entries()) {
    const isDecisive = point.event === decisive || point.event === decisive - 1;
    const isEnd = position === 0 || position === curve.length - 1;
    if (isDecisive || isEnd || Math.abs(point.risk - shown.at(-1)!.risk) >= MIN_CHANGE) shown.push(point);
  }
  const width = String(curve.at(-1)!.event).length + 1;
  return shown.map(({ event, risk }) =>
    `${`#${event}`.padStart(width)}  ${percent(risk).padStart(5)}  ${'#'.repeat(Math.round(risk * BAR_WIDTH))}`.trimEnd(),
  );
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}
