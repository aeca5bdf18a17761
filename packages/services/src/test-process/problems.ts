/** Describes what a step or the final check has thrown or returned. */
import { inspect, stripVTControlCharacters } from 'node:util';
import { partsOfError, type Guest } from '@barksim/processes';
import { readCheckResult, textAt, type PlacedNote, type SourcePlace } from '@barksim/sim-core';
import { shortenMessage } from './shorten-message.ts';
import type { UnknownOutcomes } from './unknown-outcomes.ts';

/** An error, or what a final check has returned. */
export interface Problem {
  readonly text: string;
  readonly place?: SourcePlace | undefined;
}

/** Names the place in the first line, because the others are a diff. */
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

/** Only the advice depends on the error. To wrap an assertion would hide the bug. */
export function expectationFor(error: unknown, isUndisturbed: boolean, unknown: UnknownOutcomes): string {
  if (error instanceof Error && error.name === 'AssertionError') return 'the assertions of the step hold';
  if (isUndisturbed) return 'without faults, the step does not throw';
  if (unknown.isCauseOf(error))
    return (
      'the step does not throw. A fault may cause the error in `cause`, but this one wraps it. ' +
      'Throw that one again, or put attempt(() => …) around the call that throws this one'
    );
  return 'the step does not throw. If a fault may make a call fail, wrap it: attempt(() => client.call())';
}

/** The result of `expect()` or of a last request says nothing. That of `Promise.all()` may have a `false`. */
export function readFinalResult(result: unknown): string | undefined {
  if (Array.isArray(result)) return result.includes(false) ? 'it returns a list that contains false' : undefined;
  return result === undefined || (typeof result === 'object' && result !== null)
    ? undefined
    : readCheckResult('finalCheck', result, 'it returns false');
}
