/** Every front end opens a failure at the focus of its story, which is the place that the report names. */
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import { nameFocus } from '../report/story-text.ts';
import { storyModelOf } from '../story/origin-budget.ts';
import { storyOf } from '../story/tell-story.ts';
import type { DebugTarget } from '../target.ts';

export interface OpeningOptions {
  /** The action that goes to the violation, such as `press v`. */
  readonly toViolation: string;
}

/**
 * Moves the cursor to the focus, or to the violation if the story has none. Returns sentences that explain the
 * position. A run without a violation stays at its start.
 */
export function openAtFocus(cursor: DebugCursor, target: DebugTarget, { toViolation }: OpeningOptions): string[] {
  const { model, timeline } = cursor;
  const { violation } = timeline;
  if (violation === undefined) return [];
  const { focus, rival } = target.story ?? storyOf(storyModelOf(model, target), target);
  const namesCode = (focus?.handler ?? focus?.place) !== undefined;
  if (focus === undefined || (focus.eventIndex === violation.eventIndex && !namesCode))
    cursor.moveTo(violation.eventIndex);
  else cursor.moveToFocus(focus);
  const way = `To go to the violation at ${focus?.eventIndex === violation.eventIndex ? 'the end of this event' : `event ${violation.eventIndex}`}`;
  const reason = `The report says to look here first. ${way}, ${toViolation}.`;
  return [
    ...(cursor.focus === undefined ? [] : [reason]),
    ...(rival === undefined ? [] : [`The other read of this race is ${nameFocus(rival)}.`]),
  ];
}
