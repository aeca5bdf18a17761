/** Opens the debugger at the event that reports print after `look at`. All front ends use this. */
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import { storyModelOf } from '../story/origin-budget.ts';
import { storyOf } from '../story/build-story.ts';
import type { DebugTarget } from '../target.ts';

/**
 * Moves to the report's `look at` location, or to the violation if there isn't one. Returns sentences that explain the
 * position. `toViolation` tells the user how to get to the violation, as in `press v`. If the run has no violation, the
 * debugger stays at the start.
 */
export function openAtFocus(cursor: DebugCursor, target: DebugTarget, toViolation: string): string[] {
  const { model, timeline } = cursor;
  const { violation } = timeline;
  if (violation === undefined) return [];
  const { focus } = target.story ?? storyOf(storyModelOf(model, target), target);
  const namesCode = (focus?.handler ?? focus?.place) !== undefined;
  if (focus === undefined || (focus.eventIndex === violation.eventIndex && !namesCode))
    cursor.moveTo(violation.eventIndex);
  else cursor.moveToFocus(focus);
  const isSameEvent = focus?.eventIndex === violation.eventIndex;
  const where = isSameEvent ? 'the end of this event' : `event ${violation.eventIndex}`;
  const reason = `The report points at event ${focus?.eventIndex}. To go to the violation at ${where}, ${toViolation}.`;
  return cursor.focus === undefined ? [] : [reason];
}
