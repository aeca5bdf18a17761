/** Describes what a step or the final check threw or returned. */
import { inspect, stripVTControlCharacters } from 'node:util';
import { partsOfError, type Guest } from '@barksim/processes';
import { readCheckResult, textAt, type PlacedNote, type SourcePlace } from '@barksim/sim-core';
import { shortenMessage } from './shorten-message.ts';
import { isCausedBy, type UnknownOutcomes } from './unknown-outcomes.ts';

/** A thrown error, or a failure returned by the final check. */
export interface Problem {
  readonly text: string;
  readonly place?: SourcePlace | undefined;
}

/** Adds the source location to the first line, because any remaining lines are a diff. */
export function describeProblem({ text, place }: Problem): string {
  return text.replace(/.*/, (first) => textAt(first, place));
}

export function noteOf(title: string, found: Problem): Omit<PlacedNote, 'type'> {
  return { text: `${title}: ${found.text}`, place: found.place, problem: describeProblem(found) };
}

export function problemOf(error: unknown, { project }: Guest): Problem {
  if (!(error instanceof Error))
    return { text: typeof error === 'string' ? error : inspect(error, { breakLength: Infinity }) };
  const { message, place } = partsOfError(error, (file) => project.toHost(file));
  return { text: `${error.name}: ${shortenMessage(stripVTControlCharacters(message))}`, place };
}

/** Returns the report's "expected" line for a step that threw, with advice if a fault may have caused the error. */
export function expectationFor(error: unknown, isUndisturbed: boolean, unknown: UnknownOutcomes): string {
  if (error instanceof Error && error.name === 'AssertionError') return "the step's assertions hold";
  if (isUndisturbed) return 'without faults, the step does not throw';
  if (isCausedBy(error, unknown))
    return (
      'the step does not throw. This error wraps another that is expected under faults. ' +
      'Rethrow its `cause`, or put attempt(() => …) around the call that threw the outer error'
    );
  return 'the step does not throw. If a fault can make a call fail, wrap it: attempt(() => client.call())';
}

/**
 * Interprets a final check's return value. Objects, such as a response or the result of `expect()`, are ignored, but an
 * array from `Promise.all()` fails if it contains `false`.
 */
export function readFinalResult(result: unknown): string | undefined {
  if (Array.isArray(result)) return result.includes(false) ? 'it returns a list that contains false' : undefined;
  return result === undefined || (typeof result === 'object' && result !== null)
    ? undefined
    : readCheckResult('finalCheck', result, 'it returns false');
}
