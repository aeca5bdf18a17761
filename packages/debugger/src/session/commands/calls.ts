/** Commands that show the requests, SQL statements and file operations that processes make. */
import { findCurrentCall, searchCalls } from '../../model/find-calls.ts';
import type { RunCall } from '../../model/run-activity.ts';
import { describeCall, tabulateCalls } from '../../calls/call-text.ts';
import { CommandError, type Command, type CommandContext } from '../command.ts';

const ROWS_SHOWN = 30;
const NO_CALLS = 'This run has no calls. Only Node.js processes make them.';

const calls: Command = {
  usage: 'calls [word] ...',
  summary: 'show the requests, statements and file operations around the current event',
  details: [
    'Pass search terms to list only the calls whose nodes, title, outcome or bodies contain them all.',
    'You can also filter by `failed`, `fault`, `http`, `sql`, `redis` or `file`.',
    '> marks the most recent call, and ! marks a call hit by a fault. Pending calls show their eventual outcome.',
    'Calls after the violation, such as retries of a final check, are hidden until you move past it.',
  ],
  examples: ['calls', 'calls job1', 'calls shop failed'],
  run({ cursor, style }, words) {
    const { activity } = cursor.model;
    if (activity.calls.length === 0) return [NO_CALLS];
    const matching = words.length === 0 ? activity.calls : searchCalls(activity, words);
    if (matching.length === 0) return [`No call matches: ${words.join(' ')}.`];
    // A run continues after a missed deadline, and the final check's retries would flood the list.
    const violationIndex = cursor.model.violation?.eventIndex ?? Infinity;
    const lastIndex = cursor.position <= violationIndex ? violationIndex : Infinity;
    const found = matching.filter(({ start }) => start.eventIndex <= lastIndex);
    const hidden = matching.length - found.length;
    const current = found.findLastIndex(({ start }) => start.eventIndex <= cursor.position);
    const first = Math.max(0, Math.min(current - ROWS_SHOWN / 2, found.length - ROWS_SHOWN));
    const later = found.length - first - ROWS_SHOWN;
    const rows = tabulateCalls(found.slice(first, first + ROWS_SHOWN), { ...style, width: style.width - 2 });
    const others = [...(first > 0 ? [`${first} earlier`] : []), ...(later > 0 ? [`${later} later`] : [])];
    return [
      ...rows.map((row, at) => (at > 0 && first + at - 1 === current ? style.palette.strong('> ') : '  ') + row),
      ...(others.length === 0 ? [] : [`  and ${others.join(' and ')} calls`]),
      ...(hidden === 0 ? [] : [`  and ${hidden} after the violation: type \`goto end\` to see them`]),
    ];
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

const call: Command = {
  usage: 'call [id]',
  summary: "show a call's request, reply and source line",
  details: ["Defaults to the current event's call, or else the most recent call."],
  examples: ['call', 'call c12'],
  run(context, [id]) {
    const { cursor, style } = context;
    const { activity } = cursor.model;
    if (activity.calls.length === 0) return [NO_CALLS];
    const shown = id === undefined ? findCurrentCall(activity, cursor.position) : parseCall(context, id);
    return shown === undefined ? ['No call has started yet.'] : describeCall(shown, activity, style);
  },
};

export function parseCall({ cursor }: CommandContext, id: string): RunCall {
  const { calls: all } = cursor.model.activity;
  const found = all.find((each) => each.id === id);
  if (found !== undefined) return found;
  const expected = all.length === 0 ? 'this run has no calls' : `expected ${all[0]!.id} to ${all.at(-1)!.id}`;
  throw new CommandError(`unknown call '${id}': ${expected}`);
}

export const CALLS: readonly Command[] = [calls, call];
