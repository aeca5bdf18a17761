/** Formats the result of `barksim explore`. */
import { wrapped } from '@barksim/debugger';
import type { Exploration, FoundViolation } from '@barksim/explorer';
import { counted, grouped, MILLISECOND, type Scenario } from '@barksim/sim-core';
import { rate, span } from '../../output/numbers.ts';
import type { Terminal } from '../../output/terminal.ts';

export function describeSearch(
  { style, width }: Terminal,
  { name }: Scenario,
  bug: string | undefined,
  result: Exploration,
  wallMillis: number,
): string {
  const { end, states, depth, undecidedStates = 0 } = result;
  const of = `${name}${bug === undefined ? '' : ` with bug ${bug} planted`}`;
  const verdict = {
    complete: `${of}: all ${counted(states, 'state')} ${undecidedStates > 0 ? 'are safe, but liveness is undecided' : 'hold'}`,
    limit: `${of}: stopped at the limit: no violation in ${counted(states, 'state')}, but there are more`,
    violation: style.bad(`${of}: a violation, and no run with fewer events has one`),
  }[end];
  const perSecond = rate((1_000 * states) / wallMillis);
  return [
    verdict,
    wrapped(`within ${describeBounds(result)}`, width, '  '),
    ...(end === 'violation' ? [] : describeMethod(result).map((line) => wrapped(line, width, '  '))),
    `  ${grouped(states)} states, up to ${counted(depth, 'event')}, in ${span(wallMillis * MILLISECOND)}: ${perSecond} states/s`,
  ].join('\n');
}

/** Returns what a reader must know to trust a result without a violation. */
function describeMethod({ undecidedStates, isSymmetric, stopsClocks }: Exploration): string[] {
  const lines: string[] = [];
  if (undecidedStates === 0) lines.push('the properties of the end can be reached from each state');
  else if (undecidedStates !== undefined)
    lines.push(
      `from ${counted(undecidedStates, 'state')}, no run to the properties of the end was found, but there are more runs`,
    );
  if (stopsClocks) lines.push('clocks stand still: runs in which time passes were not searched');
  if (isSymmetric) lines.push('states count once if only interchangeable nodes have changed places');
  return [...lines, 'chance of a hash collision: 0, because states are compared completely'];
}

function describeBounds({ bounds, hasOperations, reachesBounds, end }: Exploration): string {
  const { messages, timers, crashes, duplicates, operations } = bounds;
  const parts = [
    `${counted(messages, 'message')} in flight`,
    counted(timers, 'timer'),
    crashes === 1 ? '1 crash' : `${crashes || 'no'} crashes`,
    ...(duplicates > 0 ? [counted(duplicates, 'duplicate')] : []),
    ...(hasOperations ? [counted(operations, 'operation')] : []),
  ].join(', ');
  return end === 'complete' && !reachesBounds ? `${parts}; no run needs more` : parts;
}

/** A violation that ordinary runs do not show. */
export function describeUnconfirmed(
  { style, width }: Terminal,
  scenario: Scenario,
  { property, seen, path }: FoundViolation,
): string {
  return [
    style.bad(`Possible violation ${property}`),
    wrapped(seen, width, '  seen  ', ' '.repeat(8)),
    wrapped(
      `The search found this after ${counted(path.length, 'event')}, but no ordinary run of ${scenario.name} shows it. Timers of a search fire in any order, and its clocks stand still.`,
      width,
      '  ',
    ),
  ].join('\n');
}
