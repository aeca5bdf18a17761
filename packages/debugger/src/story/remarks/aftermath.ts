/** A violation of a deadline is reported at its first miss. Describes how the same call ends after the run has waited. */
import { formatMicros, readLogRecord, type ReportedViolation } from '@barksim/sim-core';
import type { EventMoment, RunActivity } from '../../model/run-activity.ts';
import { excerpt } from '../facts/excerpts.ts';
import type { CallFact } from '../facts/facts.ts';
import { describeReply, describeRequest } from '../sentences/tell-calls.ts';

const OUTPUT_WIDTH = 160;

/** Returns one line, or none if the last try of the ending call is like the one that the story tells. */
export function describeAftermath(
  ending: readonly CallFact[],
  { calls, output }: RunActivity,
  { eventIndex }: ReportedViolation,
  wanted: readonly string[],
): string[] {
  const first = ending.at(-1)?.call;
  if (first?.end === undefined) return [];
  const { node, target, title } = first;
  const tries = calls.filter(
    (call) => call.node === node && call.title === title && call.start.eventIndex > eventIndex,
  );
  const last = tries.findLast(({ end }) => end !== undefined);
  if (last === undefined) return [];
  const [before, after] = [first, last].map((call) => {
    const isDuring = (moment: EventMoment): boolean =>
      moment.eventIndex >= call.start.eventIndex && moment.eventIndex <= call.end!.eventIndex;
    const printed = output.findLast(
      (line) => line.node === target && isDuring(line) && readLogRecord(line.text)?.isRoutine !== true,
    );
    const reply = describeReply(call, wanted);
    if (printed === undefined) return reply;
    return `${reply}; ${target} prints: ${excerpt(readLogRecord(printed.text)?.text ?? printed.text, OUTPUT_WIDTH)}`;
  });
  if (before === after) return [];
  const own = calls.filter((call) => call.node === target && call.file === undefined);
  const isSilent = own.length > 0 && own.every(({ start }) => start.eventIndex <= eventIndex);
  const remark = isSilent ? ` [${target} makes no call any more]` : '';
  return [
    `Later, the last of ${tries.length} more tries, at ${formatMicros(last.start.atMicros)}: ${describeRequest(last, wanted)} -> ${after}${remark}`,
  ];
}
