import { formatMicros, type ReportedViolation } from '@barksim/sim-core';
import { changedFields } from '../../rendering/changes.ts';
import { describeEffect, describeEvent } from '../../rendering/trace-lines.ts';
import type { CommandContext } from '../command.ts';

const DETAIL_LINES = 12;

/** Describes the current event, its effects and the fields that it changed. */
export function showPosition(context: CommandContext): string[] {
  const { cursor, style } = context;
  const { header, lines, change } = cursor.event;
  const { palette } = style;
  const shown = [
    cursor.position === 0 ? `${palette.strong('#0')}  start: all nodes have booted` : describeEvent(header, style),
  ];
  // The violation is described in full at the end.
  const within = cursor.position === 0 ? [] : lines.filter(({ kind }) => kind !== 'violation');
  for (const line of within.slice(0, DETAIL_LINES)) shown.push(describeEffect(line, style));
  if (within.length > DETAIL_LINES)
    shown.push(palette.faint(`       and ${within.length - DETAIL_LINES} more (see list 0)`));
  if (change !== undefined && change.patches.length > 0) {
    shown.push(palette.faint(`       changed ${changedFields(change).join(', ')} (see changed)`));
  }
  const { violation } = cursor.timeline;
  if (violation?.eventIndex === cursor.position) shown.push(...describeViolation(violation, context));
  return shown;
}

export function describeViolation(violation: ReportedViolation, { cursor, style }: CommandContext): string[] {
  const { palette } = style;
  const nodes = violation.nodes.length === 0 ? '' : ` on ${violation.nodes.map(palette.node).join(', ')}`;
  const found = violation.eventIndex === cursor.end ? '' : `; found after event ${cursor.end}`;
  const when = `event ${violation.eventIndex}, ${formatMicros(violation.atMicros)}${found}`;
  return [
    `${palette.error(`VIOLATION of ${violation.property}`)}${nodes} (${when})`,
    `       expected  ${violation.expected}`,
    `       seen      ${violation.seen}`,
    ...(violation.evidence === undefined
      ? []
      : [`       evidence  event ${violation.evidence} (see why ${violation.evidence})`]),
  ];
}
