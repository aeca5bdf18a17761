/** Commands that show the simulation at the current event. */
import { checkName, didYouMean, formatMicros, NO_EXCEPTION, type Intervention } from '@barksim/sim-core';
import {
  faultStatuses,
  interventionStatuses,
  lookUp,
  messagesInFlight,
  messagesWaiting,
  nodeStatuses,
  pendingTimers,
  shownState,
  type StatePath,
} from '@barksim/sim-core/internal';
import type { DebugNode } from '../../cursor/debug-cursor.ts';
import { describePosition } from '../../model/run-event.ts';
import { describeBeforeAndAfter, describeChange } from '../../rendering/changes.ts';
import { inColumns } from '../../rendering/columns.ts';
import { describeDisk, RECORDS_SHOWN } from '../../cursor/disk-text.ts';
import { describeFault, joinFaultText } from '../../rendering/fault-text.ts';
import { formatPath, parsePath, stepsFrom } from '../../rendering/paths.ts';
import { printable } from '../../rendering/printable.ts';
import { describeEffect, describeEvent, showPayload } from '../../rendering/trace-lines.ts';
import { inFull } from '../../rendering/values.ts';
import { CommandError, parseCount, type Command, type CommandContext } from '../command.ts';
import { describeViolation, showPosition } from './show-position.ts';

const ROWS_SHOWN = 60;
/** The width reserved for the table columns that come before a message's or timer's payload. */
const OTHER_COLUMNS_WIDTH = 46;

const where: Command = {
  usage: 'where',
  shortForms: ['w'],
  summary: 'show the current event, node status and violation',
  run(context) {
    const { cursor, style } = context;
    const { violation } = cursor.timeline;
    const rows = nodeStatuses(cursor.world).map(({ node, kind, status, bootCount, held, parked }) => [
      style.palette.node(node),
      kind,
      status === 'up' ? status : style.palette.bad(status),
      bootCount > 1 ? `boot ${bootCount}` : '',
      [held > 0 ? `${held} awaiting a sync` : '', parked > 0 ? `${parked} events parked` : '']
        .filter(Boolean)
        .join(', '),
    ]);
    const time = `${formatMicros(cursor.world.nowMicros)} of ${formatMicros(cursor.timeline.endMicros)}`;
    const position = describePosition(cursor.position, cursor.eventCount);
    const shown = [`Event ${position}, ${time}.`, ...showPosition(context), ...inColumns(rows)];
    if (violation === undefined) shown.push('No property was violated in this run.');
    else if (violation.eventIndex !== cursor.position) shown.push(...describeViolation(violation, context));
    return shown;
  },
};

const list: Command = {
  usage: 'list [n]',
  shortForms: ['l'],
  summary: 'show n events before and after the current one (default 5)',
  details: ['`list 0` shows all effects of the current event.'],
  examples: ['list', 'l 20'],
  run(context, words) {
    const { cursor, style } = context;
    const around = parseCount(words[0], 5, 0, 'number of events');
    if (around === 0) {
      const { header, lines } = cursor.event;
      const within = lines.filter(({ kind }) => kind !== 'violation');
      return [describeEvent(header, style), ...within.map((line) => describeEffect(line, style))];
    }
    const first = Math.max(1, cursor.position - around);
    const last = Math.min(cursor.end, cursor.position + around);
    const shown: string[] = cursor.position === 0 ? ['> start'] : [];
    for (const { header } of cursor.timeline.headers(first, last)) {
      const mark = header.i === cursor.position ? style.palette.strong('> ') : '  ';
      shown.push(mark + describeEvent(header, style));
    }
    return shown;
  },
};

const state: Command = {
  usage: 'state [node] [path]',
  shortForms: ['st'],
  summary: "show a node's state, or the value at a path",
  details: [
    "Defaults to the current event's node. A path consists of field names, indexes and Map keys, as in log[3].term.",
    'If the node is down, shows its last state.',
    'For a Node.js process, shows its environment, connections, timers and any values passed to `expose`.',
  ],
  examples: ['state n2', 'state n2 log[3].term'],
  run(context, words) {
    const { style } = context;
    const node = parseNode(context, words[0]);
    const status = node.downCount > 0 ? ' (down; last state)' : '';
    const { steps, value } = findValue(context, node, words[1]);
    const [first, ...rest] = inFull(value, style.width, style.palette.hasColor);
    const title = steps.length === 0 ? '' : ` ${formatPath(steps)}`;
    return [`${style.palette.node(node.name)}${title}${status}: ${first}`, ...rest];
  },
  complete: completePath,
};

/** Returns the value at `path` in a node's state, with credentials redacted. Throws CommandError if it's missing. */
export function findValue(
  { cursor }: CommandContext,
  node: DebugNode,
  path = '',
): { readonly steps: StatePath; readonly value: unknown } {
  const steps = parsePath(path);
  if (steps === undefined)
    throw new CommandError(`invalid path '${path}': expected field names and indexes such as log[3].term`);
  const state = cursor.world.results.secrets.mask(shownState(node));
  const found = lookUp(state, steps);
  if (!found.found) throw new CommandError(describeMissing(state, steps, found.at));
  return { steps, value: found.value };
}

function describeMissing(root: unknown, steps: readonly (string | number)[], at: number): string {
  const parent = lookUp(root, steps.slice(0, at));
  const names = parent.found ? stepsFrom(parent.value) : [];
  const place = at === 0 ? 'the state' : formatPath(steps.slice(0, at));
  const meant = didYouMean(String(steps[at]), names);
  const known = names.length === 0 ? 'it has no named fields' : `expected one of ${names.slice(0, 12).join(', ')}`;
  return `${place} has no ${JSON.stringify(steps[at])}${meant || `: ${known}`}`;
}

/** Returns tab completions: node names for the first argument, and that node's state fields for the second. */
export function completePath({ cursor }: CommandContext, words: readonly string[]): readonly string[] {
  if (words.length <= 1) return cursor.vocabulary.nodes;
  const node = cursor.findNode(words[0] ?? '');
  return node === undefined ? [] : stepsFrom(shownState(node));
}

const changed: Command = {
  usage: 'changed',
  shortForms: ['c'],
  summary: "show how the current event changed its node's state",
  details: ['Each line shows a path, the old value and the new value.'],
  run(context) {
    const { cursor, style } = context;
    const { index, change, header } = cursor.event;
    const { violation } = cursor.timeline;
    const hasThrown = violation?.property === NO_EXCEPTION && violation.eventIndex === index;
    if (change === undefined)
      return [
        hasThrown
          ? 'The handler threw, so its changes are not recorded. Use `state` to inspect the node.'
          : 'This event did not run a handler.',
      ];
    const { name, canCheckpoint } = parseNode(context, header.node).nodeKind;
    if (!canCheckpoint) return [`Changes are not recorded for a ${name}. Use \`state\` to inspect it.`];
    if (change.patches.length === 0)
      return [`${style.palette.node(header.node ?? '')}: this event did not change the state.`];
    const lines = describeChange(change, cursor.world.results.secrets.mask);
    const rows = lines.map((line) => [line.path, describeBeforeAndAfter(line, style.palette)]);
    return [`${style.palette.node(header.node ?? '')} changed:`, ...cutRows(rows)];
  },
};

const flight: Command = {
  usage: 'flight [node]',
  shortForms: ['f'],
  summary: 'show messages in flight, optionally only to or from one node',
  details: [
    'Sorted by arrival time. Queued and blocked messages come last.',
    'A partition or crash can still drop a message that is in flight.',
  ],
  examples: ['flight', 'f n2'],
  run(context, words) {
    const { cursor, style } = context;
    const name = words[0] === undefined ? undefined : parseNode(context, words[0]).name;
    const inFlight = messagesInFlight(cursor.world).map((each) => ({
      ...each,
      when: `arrives ${style.palette.time(formatMicros(each.arrivesAtMicros))}`,
    }));
    const waiting = messagesWaiting(cursor.world).map((each) => ({ ...each, when: each.where }));
    const messages = [...inFlight, ...waiting].filter(
      ({ from, to }) => name === undefined || from === name || to === name,
    );
    if (messages.length === 0) return ['No messages in flight.'];
    return cutRows(
      messages.map(({ from, to, when, message }) => [
        when,
        `${style.palette.node(from)} -> ${style.palette.node(to)}`,
        style.palette.type(message.type),
        showPayload(cursor.world.results.secrets.mask(message), from, style, style.width - OTHER_COLUMNS_WIDTH),
      ]),
    );
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

const timers: Command = {
  usage: 'timers [node]',
  shortForms: ['t'],
  summary: 'show pending timers, optionally for one node',
  examples: ['timers', 't n2'],
  run(context, words) {
    const { cursor, style } = context;
    const name = words[0] === undefined ? undefined : parseNode(context, words[0]).name;
    const pending = pendingTimers(cursor.world).filter(({ node }) => name === undefined || node === name);
    if (pending.length === 0) return ['No pending timers.'];
    return cutRows(
      pending.map(({ node, firesAtMicros, timer }) => [
        firesAtMicros === null ? 'paused: clock is frozen' : `fires ${style.palette.time(formatMicros(firesAtMicros))}`,
        style.palette.node(node),
        style.palette.type(timer.type),
        showPayload(cursor.world.results.secrets.mask(timer), node, style, style.width - OTHER_COLUMNS_WIDTH),
      ]),
    );
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

const clocks: Command = {
  usage: 'clocks',
  summary: 'show the wall clock, monotonic clock and drift of every node',
  details: ['The offset in parentheses is relative to virtual time. Drift is in parts per million.'],
  run({ cursor, style }) {
    const { nodes, nowMicros } = cursor.world;
    const rows = nodes.map(({ name, clock }) => [
      style.palette.node(name),
      `wall ${formatMicros(clock.wall(nowMicros))}`,
      `(${signed(clock.wall(nowMicros) - nowMicros)})`,
      `monotonic ${formatMicros(clock.monotonic(nowMicros))}`,
      clock.driftPpm === 0 ? '' : `drifts ${clock.driftPpm} ppm`,
    ]);
    return [`virtual time ${style.palette.time(formatMicros(nowMicros))}`, ...inColumns(rows)];
  },
};

function signed(micros: number): string {
  return micros < 0 ? formatMicros(micros) : `+${formatMicros(micros)}`;
}

const faults: Command = {
  usage: 'faults',
  summary: "show the run's faults and their status",
  details: [
    'If a fault targets a role such as leader, the node is chosen when the fault starts.',
    'If no time is shown, the fault hits specific messages, timers or operations: #3 means the third, and * means all.',
  ],
  run({ cursor: { world, timeline }, style }) {
    const row = (status: string, kind: string, ...details: string[]): string[] => [
      status === 'active' ? style.palette.bad(status) : style.palette.faint(status),
      style.palette.type(kind),
      details.filter(Boolean).join(', '),
    ];
    const byTime = faultStatuses(world).toSorted((a, b) => a.fault.at - b.fault.at);
    const rows = [
      ...byTime.map(({ fault, status }) =>
        row(status, fault.kind, `at ${formatMicros(fault.at)}`, joinFaultText(describeFault(fault, style.nodeNames))),
      ),
      ...interventionStatuses(world, timeline.plan.interventions).map(({ intervention, status }) =>
        row(status, intervention.action, printable(intervention.on), describeTiming(intervention)),
      ),
    ];
    return rows.length === 0 ? ['This run has no faults.'] : inColumns(rows);
  },
};

function describeTiming(intervention: Intervention): string {
  if (intervention.action === 'delay') return `by ${formatMicros(intervention.delayMicros)}`;
  return intervention.action === 'at' ? formatMicros(intervention.atMicros) : '';
}

export const disk: Command = {
  usage: 'disk [node] [n]',
  shortForms: ['d'],
  summary: "show what is on a node's disk, and which parts are unsynced or damaged",
  details: [
    'Shows the last n records of each log (default 5). Anything marked "not durable" can be lost in a power failure.',
  ],
  examples: ['disk n2', 'd n2 20'],
  run(context, words) {
    const node = parseNode(context, words[0]);
    const records = parseCount(words[1], RECORDS_SHOWN, 1, 'number of records');
    return describeDisk(node, { ...context.style, mask: context.cursor.world.results.secrets.mask }, records);
  },
  complete: ({ cursor }) => cursor.vocabulary.nodes,
};

function cutRows(rows: readonly (readonly string[])[]): string[] {
  const more = rows.length > ROWS_SHOWN ? [`  and ${rows.length - ROWS_SHOWN} more`] : [];
  return [...inColumns(rows.slice(0, ROWS_SHOWN)), ...more];
}

/** Looks up a node by name, defaulting to the current event's node. */
export function parseNode({ cursor }: CommandContext, name: string | undefined): DebugNode {
  const wanted = name ?? cursor.event.header.node;
  const names = cursor.vocabulary.nodes;
  if (wanted === undefined) throw new CommandError(`this event has no node: expected one of ${names.join(', ')}`);
  checkName(wanted, names, `node '${wanted}'`);
  return cursor.findNode(wanted)!;
}

export const INSPECTION: readonly Command[] = [where, list, state, changed, flight, timers, clocks, faults];
