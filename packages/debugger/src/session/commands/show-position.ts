import path from 'node:path';
import { formatMicros, type ReportedViolation, type SourcePlace, type TraceLine } from '@barksim/sim-core';
import type { DebugCursor } from '../../cursor/debug-cursor.ts';
import { findSteps } from '../../model/find-calls.ts';
import { describePlace, describeStep, readSource, type CallStyle } from '../../calls/call-text.ts';
import { changedFields } from '../../rendering/changes.ts';
import { describeEffect, describeEvent } from '../../rendering/trace-lines.ts';
import { printable } from '../../rendering/printable.ts';
import { shortened } from '../../rendering/values.ts';
import type { CommandContext } from '../command.ts';
import { readCrash } from '../../story/facts/list-facts.ts';
import { lifeSentence } from '../../story/sentences/outage-lines.ts';

const DETAIL_LINES = 12;
/** How many source lines to show before and after the highlighted line. */
const AROUND_FOCUS = 2;

/** Describes the current event, its effects and the fields that it changed. */
export function showPosition(context: CommandContext): string[] {
  const { cursor, style } = context;
  const { header, lines, change } = cursor.event;
  const { palette } = style;
  const shown = [describeEvent(header, style)];
  const activity = describeActivity(cursor, style);
  // When calls are shown, hide their packets and the notes about them.
  const isReplaced = ({ kind, type }: TraceLine): boolean =>
    activity.length > 0 && (kind === 'send' || type === 'detail');
  // The violation is described in full at the end.
  const within = cursor.position === 0 ? [] : lines.filter((line) => line.kind !== 'violation' && !isReplaced(line));
  for (const line of activity) shown.push(`       ${line}`);
  for (const line of within.slice(0, DETAIL_LINES)) shown.push(describeEffect(line, style));
  if (within.length > DETAIL_LINES)
    shown.push(palette.faint(`       and ${within.length - DETAIL_LINES} more (type \`list 0\`)`));
  if (change !== undefined && change.patches.length > 0) {
    shown.push(palette.faint(`       changed ${changedFields(change).join(', ')} (type \`changed\`)`));
  }
  const { violation } = cursor.timeline;
  if (cursor.focus !== undefined) shown.push(...showFocusedLine(cursor, style));
  else if (violation?.eventIndex === cursor.position) shown.push(...describeViolation(violation, context));
  return shown;
}

/** Shows the source around the current line, or around the report's `look at` line if the debugger just opened. */
export function showFocusedLine({ focus, stop }: DebugCursor, style: CallStyle): string[] {
  const node = (stop ?? focus)?.node;
  const place = stop ? { file: nameOfFile(stop.file), line: stop.line } : focus?.place;
  if (node === undefined || place === undefined) return [];
  return [
    `${style.palette.node(printable(node))} at ${describePlace(place)}`,
    ...listSource(place, AROUND_FOCUS, style),
  ];
}

export function nameOfFile(file: string): string {
  return path.relative('', file).replaceAll(path.sep, '/');
}

/** Returns a line of a file, and `around` lines before and after it. */
export function listSource({ file, line }: SourcePlace, around: number, { palette, width }: CallStyle): string[] {
  const source = readSource(file);
  const first = Math.max(1, line - around);
  return source.slice(first - 1, line + around).map((text, at) => {
    const isCurrent = first + at === line;
    const numbered = `${isCurrent ? '>' : ' '}${String(first + at).padStart(5)}  ${text.replaceAll('\t', '  ')}`;
    return (isCurrent ? palette.strong : palette.faint)(shortened(printable(numbered.trimEnd()), width));
  });
}

/** Describes how requests and other calls progress in the current event, and any file data lost in a crash. */
export function describeActivity(cursor: DebugCursor, style: CallStyle): string[] {
  const { activity } = cursor.model;
  const steps = findSteps(activity, cursor.position);
  const crashes = activity.crashes.filter(({ eventIndex }) => eventIndex === cursor.position);
  const losses = crashes.flatMap((crash) => readCrash(crash));
  return [
    ...steps.slice(0, DETAIL_LINES).map((step) => describeStep(step, style)),
    ...(steps.length > DETAIL_LINES
      ? [style.palette.faint(`and ${steps.length - DETAIL_LINES} more (type \`calls\`)`)]
      : []),
    ...losses.map((loss) => style.palette.bad(printable(lifeSentence(loss).text))),
  ];
}

export function describeViolation(violation: ReportedViolation, { cursor, style }: CommandContext): string[] {
  const { palette } = style;
  const nodes = violation.nodes.length === 0 ? '' : ` on ${violation.nodes.map(palette.node).join(', ')}`;
  const found = violation.eventIndex === cursor.end ? '' : `; found after event ${cursor.end}`;
  const when = `event ${violation.eventIndex}, ${formatMicros(violation.atMicros)}${found}`;
  return [
    `${palette.error(`VIOLATION of ${violation.property}`)}${nodes} (${when})`,
    `       expected  ${violation.expected}`,
    ...violation.seen.split('\n').map((line, place) => `       ${place === 0 ? 'seen' : '    '}      ${line}`),
    ...(violation.evidence === undefined
      ? []
      : [`       evidence  event ${violation.evidence} (type \`why ${violation.evidence}\`)`]),
  ];
}
