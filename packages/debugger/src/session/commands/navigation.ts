/** Commands that move to another event and show it. */
import { didYouMean, parseMicros } from '@barksim/sim-core';
import type { DebugCursor } from '../../cursor/debug-cursor.ts';
import type { EventCriterion } from '../../cursor/event-criterion.ts';
import { CommandError, parseCount, type Command, type CommandContext } from '../command.ts';
import { parseCall } from './calls.ts';
import { LINE_STEPS, stepByLine } from './lines.ts';
import { showPosition } from './show-position.ts';

const step: Command = {
  usage: 'step [n]',
  shortForms: ['s'],
  summary: 'go forward n events (default 1)',
  examples: ['step', 's 10'],
  run(context, words) {
    const { cursor } = context;
    if (cursor.position === cursor.end) return ['This is the last event of the run.'];
    cursor.moveTo(cursor.position + parseCount(words[0], 1, 1, 'number of steps'));
    return showPosition(context);
  },
};

const back: Command = {
  usage: 'back [over | into | out] [n]',
  shortForms: ['b'],
  summary: 'go back n events (default 1), or step back by line',
  details: ['Right after `into` or `out`, `back into` or `back out` undoes it. `back over` undoes any line step.'],
  examples: ['back', 'b 10', 'back over', 'back out'],
  complete: () => LINE_STEPS,
  run(context, words) {
    const { cursor } = context;
    const kind = LINE_STEPS.find((each) => each === words[0]);
    if (kind !== undefined) return stepByLine(context, kind, 'back', words[1]);
    if (words.length > 1) throw new CommandError(`unexpected word '${words[1]}'; usage: ${this.usage}`);
    if (cursor.position === 0) return ['This is the start of the run.'];
    cursor.moveTo(cursor.position - parseCount(words[0], 1, 1, 'number of steps'));
    return showPosition(context);
  },
};

const goto: Command = {
  usage: 'goto <event | time | start | end>',
  shortForms: ['g'],
  summary: 'go to an event, or to the last event at a time such as 12.5s',
  details: ['You can also give a call id, such as c12, to go to the event in which that call starts.'],
  examples: ['goto 4711', 'goto 12.5s', 'g end'],
  run(context, words) {
    const { cursor } = context;
    cursor.moveTo(parseDestination(context, words[0]));
    return showPosition(context);
  },
  complete: () => ['start', 'end'],
};

/** Parses a `goto` destination and returns its event index. */
export function parseDestination(context: CommandContext, word: string | undefined): number {
  const { cursor } = context;
  if (word === undefined) throw new CommandError(`missing destination; usage: ${goto.usage}`);
  if (word === 'start') return 0;
  if (word === 'end') return cursor.end;
  if (/^c\d+$/.test(word)) return parseCall(context, word).start.eventIndex;
  const atMicros = parseMicros(word);
  if (!Number.isNaN(atMicros)) return cursor.timeline.indexAt(atMicros);
  if (!/^\d+$/.test(word)) {
    throw new CommandError(
      `invalid destination '${word}': expected an event number, a time such as 12.5s, start or end`,
    );
  }
  const event = Number(word);
  if (event > cursor.end) throw new CommandError(`invalid event ${event}: expected 0 to ${cursor.end}`);
  return event;
}

const SEARCH_DETAILS = [
  'Name a node to find the events it handles and the faults that target it.',
  'A kind is a category of event, such as message, timer or fault. A type is more specific, such as crash.',
  'If you give several filters, an event must match all of them.',
  '`next call` goes to the next request or SQL statement. It takes the same filters as `calls`: `next call job1`.',
];

const next: Command = {
  usage: 'next <node | kind | type> ...',
  shortForms: ['n'],
  summary: 'go to the next event that matches a node, kind or type',
  details: SEARCH_DETAILS,
  examples: ['next n2', 'next fault', 'n n2 message'],
  run: (context, words) => search(context, 'next', words),
  complete: completeCriterion,
};

const previous: Command = {
  usage: 'previous <node | kind | type> ...',
  shortForms: ['p'],
  summary: 'go back to the previous event that matches a node, kind or type',
  details: SEARCH_DETAILS,
  examples: ['previous n2', 'p crash'],
  run: (context, words) => search(context, 'previous', words),
  complete: completeCriterion,
};

function search(context: CommandContext, direction: 'next' | 'previous', words: readonly string[]): string[] {
  if (words.length === 0)
    throw new CommandError(`missing node, kind or type; usage: ${{ next, previous }[direction].usage}`);
  const { cursor } = context;
  // In a state machine, `call` could be a message type.
  const isCallSearch = words[0] === 'call' && cursor.model.activity.calls.length > 0;
  const found = isCallSearch
    ? cursor.findCall(direction, words.slice(1))
    : cursor.findEvent(direction, parseCriterion(cursor, words));
  if (found === undefined)
    return [`No ${direction === 'next' ? 'later' : 'earlier'} event matches: ${words.join(' ')}.`];
  cursor.moveTo(found);
  return showPosition(context);
}

export function parseCriterion({ vocabulary }: DebugCursor, words: readonly string[]): EventCriterion {
  const { nodes, kinds, types } = vocabulary;
  const criterion: { -readonly [Name in keyof EventCriterion]: EventCriterion[Name] } = {};
  for (const word of words) {
    let field: keyof EventCriterion | undefined;
    if (nodes.includes(word)) field = 'node';
    else if (kinds.includes(word)) field = 'kind';
    else if (types.includes(word)) field = 'type';
    if (field === undefined) {
      const meant = didYouMean(word, [...nodes, ...kinds, ...types]);
      throw new CommandError(`unknown node, kind or type '${word}'${meant || '; type `help next` to list them'}`);
    }
    if (criterion[field] !== undefined) {
      throw new CommandError(`'${criterion[field]}' and '${word}': an event has only one ${field}`);
    }
    criterion[field] = word;
  }
  return criterion;
}

function completeCriterion({ cursor }: CommandContext): readonly string[] {
  const { nodes, kinds, types } = cursor.vocabulary;
  return [...nodes, ...kinds, ...types];
}

const violation: Command = {
  usage: 'violation',
  shortForms: ['v'],
  summary: 'go to the event that violated a property',
  run(context) {
    const found = context.cursor.timeline.violation;
    if (found === undefined) return ['No property was violated in this run.'];
    context.cursor.moveTo(found.eventIndex);
    return showPosition(context);
  },
};

export const NAVIGATION: readonly Command[] = [step, back, goto, next, previous, violation];
