/** Finds the next event at which a run stops, forward or back. */
import { findLastWrite, findNextWrite } from '@barksim/sim-core/internal';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { EventCriterion } from '../cursor/event-criterion.ts';
import type { StatePlace } from './variables.ts';

export interface Stop {
  readonly event: number;
  /** As the protocol names it. */
  readonly reason: 'exception' | 'data breakpoint' | 'function breakpoint' | 'breakpoint';
}

export class Breakpoints {
  /** Whether to stop at the violation. */
  stopsAtViolation = true;
  /** The events that have a breakpoint in the document of the run. */
  events: readonly number[] = [];
  criteria: readonly EventCriterion[] = [];
  places: readonly StatePlace[] = [];

  /** Returns undefined if the run does not stop any more. */
  findNext(cursor: DebugCursor): Stop | undefined {
    const { position, timeline } = cursor;
    const stops = this.#listStops(
      this.events.filter((event) => event > position),
      this.criteria.map((criterion) => cursor.findNext(criterion)),
      this.places.map(({ node, path }) => findNextWrite(timeline, idOf(node, cursor), path, position)),
      this.#violationOf(cursor, (event) => event > position),
    );
    return stops.sort((a, b) => a.event - b.event)[0];
  }

  findPrevious(cursor: DebugCursor): Stop | undefined {
    const { position, timeline } = cursor;
    if (position === 0) return undefined;
    const stops = this.#listStops(
      this.events.filter((event) => event < position),
      this.criteria.map((criterion) => cursor.findPrevious(criterion)),
      this.places.map(({ node, path }) => findLastWrite(timeline, idOf(node, cursor), path, position - 1) || undefined),
      this.#violationOf(cursor, (event) => event < position),
    );
    return stops.sort((a, b) => b.event - a.event)[0];
  }

  #violationOf({ timeline }: DebugCursor, isAhead: (event: number) => boolean): (number | undefined)[] {
    const event = timeline.violation?.eventIndex;
    return this.stopsAtViolation && event !== undefined && isAhead(event) ? [event] : [];
  }

  /** The sort of the callers is stable: of stops at the same event, the first one counts. */
  #listStops(
    events: readonly number[],
    found: readonly (number | undefined)[],
    writes: readonly (number | undefined)[],
    violation: readonly (number | undefined)[],
  ): Stop[] {
    const stopsAt = (places: readonly (number | undefined)[], reason: Stop['reason']): Stop[] =>
      places.flatMap((event) => (event === undefined ? [] : [{ event, reason }]));
    return [
      ...stopsAt(violation, 'exception'),
      ...stopsAt(writes, 'data breakpoint'),
      ...stopsAt(found, 'function breakpoint'),
      ...stopsAt(events, 'breakpoint'),
    ];
  }
}

function idOf(node: string, { vocabulary }: DebugCursor): number {
  return vocabulary.nodes.indexOf(node);
}
