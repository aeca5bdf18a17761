/** Maps an editor's step commands to events, for runs that can't be stepped line by line. */
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { StepKind } from '../lines/line-types.ts';
import { searchCalls } from '../model/find-calls.ts';

export function findStepTarget(cursor: DebugCursor, kind: StepKind | 'request', isForward: boolean): number {
  const { position, end, model } = cursor;
  if (kind === 'request' || kind === 'over') return findNeighbor(cursor, isForward ? 'next' : 'previous');
  if (!isForward) return model.findCaller(position) ?? position;
  return kind === 'out' ? (findNextOfNode(cursor) ?? end) : (model.findEffect(position) ?? position + 1);
}

/**
 * Returns the next or previous event. If the run has requests, returns the start of the next or previous request
 * instead, or the violation if that is closer.
 */
function findNeighbor(cursor: DebugCursor, direction: 'next' | 'previous'): number {
  const { position, end, model } = cursor;
  if (searchCalls(model.activity, []).length === 0) return position + (direction === 'next' ? 1 : -1);
  const event = cursor.findCall(direction) ?? (direction === 'next' ? end : 0);
  const violation = model.violation?.eventIndex ?? position;
  return (violation - position) * (event - violation) > 0 ? violation : event;
}

function findNextOfNode(cursor: DebugCursor): number | undefined {
  const { node } = cursor.event.header;
  return node === undefined ? undefined : cursor.findEvent('next', { node });
}
