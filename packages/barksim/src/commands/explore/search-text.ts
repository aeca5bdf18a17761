/** Formats the result of `barksim explore`. */
import { wrapped } from '@barksim/debugger';
import type { Exploration, FoundViolation } from '@barksim/explorer';
import { counted, grouped, MILLISECOND, type Scenario } from '@barksim/sim-core';
import { rate, span } from '../../output/numbers.ts';
import type { Terminal } from '../../output/terminal.ts';

const CHOSEN_ORDER = 'the search reorders events and can fire timers early, so the seed alone may not reproduce this';

export function describeSearch(
  { style, width }: Terminal,
  { name }: Scenario,
  bug: string | undefined,
  result: Exploration,
  wallMillis: number,
): string {
  const { end, states, depth, undecidedStates = 0 } = result;
  const subject = bug === undefined ? name : `${name} with bug ${bug} planted`;
  const conclusion = undecidedStates > 0 ? 'are safe, but liveness is undecided' : 'pass';
  const verdict = {
    complete: `${subject}: all ${counted(states, 'state')} ${conclusion}`,
    limit: `${subject}: no violation in ${counted(states, 'state')}, but the search stopped at the --states limit`,
    violation: style.bad(`${subject}: found a violation, and no shorter run has one`),
  }[end];
  const speed = `${rate((1_000 * states) / wallMillis)} states/s`;
  return [
    verdict,
    wrapped(`bounds: ${describeBounds(result)}`, width, '  '),
    ...(end === 'violation' ? [CHOSEN_ORDER] : describeMethod(result)).map((line) => wrapped(line, width, '  ')),
    `  ${grouped(states)} states, up to ${counted(depth, 'event')}, in ${span(wallMillis * MILLISECOND)}: ${speed}`,
  ].join('\n');
}

/** Returns the assumptions and caveats behind a search that found no violation. */
function describeMethod({ undecidedStates, isSymmetric, stopsClocks, ignored }: Exploration): string[] {
  const lines = ignored.length === 0 ? [] : [`the search ignored ${ignored.join(', ')}, which only \`fuzz\` tests`];
  if (undecidedStates === 0) lines.push('the end-of-run checks can still be satisfied from every state');
  else if (undecidedStates !== undefined)
    lines.push(`from ${counted(undecidedStates, 'state')}, the search found no path to passing the end-of-run checks`);
  if (stopsClocks) lines.push('clocks were frozen, so runs in which time passes were not searched');
  if (isSymmetric) lines.push('states that differ only by swapping interchangeable nodes count as one');
  return [...lines, 'states were compared in full, so hash collisions cannot hide a bug'];
}

function describeBounds({ bounds, hasOperations, reachesBounds, end }: Exploration): string {
  const { messages, timers, crashes, errors, duplicates, operations } = bounds;
  const parts = [
    `${counted(messages, 'message')} in flight`,
    counted(timers, 'timer'),
    crashes === 1 ? '1 crash' : `${crashes || 'no'} crashes`,
    ...(errors > 0 ? [counted(errors, 'disk error')] : []),
    ...(duplicates > 0 ? [counted(duplicates, 'duplicate')] : []),
    ...(hasOperations ? [counted(operations, 'operation')] : []),
  ].join(', ');
  return end === 'complete' && !reachesBounds ? `${parts}; no run exceeds them` : parts;
}

/** Describes a violation that the search found but an ordinary run can't reproduce. */
export function describeUnconfirmed(
  { style, width }: Terminal,
  scenario: Scenario,
  { property, seen, path }: FoundViolation,
): string {
  return [
    style.bad(`Possible violation ${property}`),
    wrapped(seen, width, '  seen  ', ' '.repeat(8)),
    wrapped(
      `The search found this after ${counted(path.length, 'event')}, but an ordinary run of ${scenario.name} ` +
        'could not reproduce it. During a search, timers fire in any order and clocks are frozen.',
      width,
      '  ',
    ),
  ].join('\n');
}
