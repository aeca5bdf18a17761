/** Finds the next or previous event that has a breakpoint. */
import { findLastWrite, findNextWrite } from '@barksim/sim-core/internal';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { EventCriterion } from '../cursor/event-criterion.ts';
import type { StatePlace } from './variables.ts';

export interface Stop {
  readonly event: number;
  /** The stop reason, as defined by the Debug Adapter Protocol. */
  readonly reason: 'exception' | 'data breakpoint' | 'function breakpoint' | 'breakpoint';
}

export class Breakpoints {
  /** Whether to stop at the violation. */
  stopsAtViolation = true;
  /** The indexes of the events that have a breakpoint in the editor's event list (`RunDocument`). */
  events: readonly number[] = [];
  criteria: EventCriterion[] = [];
  places: readonly StatePlace[] = [];

  /** Returns the nearest event to pause at in the given direction, or undefined if there is none. */
  find(cursor: DebugCursor, isForward: boolean): Stop | undefined {
    const { position, timeline } = cursor;
    if (!isForward && position === 0) return undefined;
    const writes = this.places.map(({ node, path }) => {
      const id = cursor.vocabulary.nodes.indexOf(node);
      if (isForward) return findNextWrite(timeline, id, path, position);
      return findLastWrite(timeline, id, path, position - 1) || undefined;
    });
    const matches = this.criteria.map((each) => cursor.findEvent(isForward ? 'next' : 'previous', each));
    // If an event has several reasons to stop, the first in this list wins.
    const stops = [
      ...stopsAt(this.stopsAtViolation ? [timeline.violation?.eventIndex] : [], 'exception'),
      ...stopsAt(writes, 'data breakpoint'),
      ...stopsAt(matches, 'function breakpoint'),
      ...stopsAt(this.events, 'breakpoint'),
    ];
    const distanceTo = ({ event }: Stop): number => (isForward ? event - position : position - event);
    return stops.filter((stop) => distanceTo(stop) > 0).sort((a, b) => distanceTo(a) - distanceTo(b))[0];
  }
}

function stopsAt(events: readonly (number | undefined)[], reason: Stop['reason']): Stop[] {
  return events.flatMap((event) => (event === undefined ? [] : [{ event, reason }]));
}
