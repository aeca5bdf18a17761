/**
 * Describes how a failed call's retries ended. The report would otherwise omit them, because its events stop at the
 * point where the check first failed, and the retries come later.
 */
import { formatMicros, readLogRecord } from '@barksim/sim-core';
import type { EventMoment } from '../../model/run-activity.ts';
import { excerpt } from '../facts/excerpts.ts';
import type { CallFact, FactsOfRun } from '../facts/facts.ts';
import { describeReply, describeRequest } from '../sentences/call-lines.ts';

const OUTPUT_WIDTH = 160;

/** Returns a line about the last retry, unless it ended the same way as the attempt that the report already shows. */
export function describeAftermath(ending: readonly CallFact[], { activity, violation, values }: FactsOfRun): string[] {
  const { calls, output } = activity;
  const first = ending.at(-1)?.call;
  if (first?.end === undefined) return [];
  const { node, target, title } = first;
  const tries = calls.filter(
    (call) => call.node === node && call.title === title && call.start.eventIndex > violation.eventIndex,
  );
  const last = tries.findLast(({ end }) => end !== undefined);
  if (last === undefined) return [];
  const [before, after] = [first, last].map((call) => {
    const isDuring = (moment: EventMoment): boolean =>
      moment.eventIndex >= call.start.eventIndex && moment.eventIndex <= call.end!.eventIndex;
    const printed = output.findLast(
      (line) => line.node === target && isDuring(line) && readLogRecord(line.text)?.isRoutine !== true,
    );
    const reply = describeReply(call, values);
    if (printed === undefined) return reply;
    return `${reply}; ${target} prints: ${excerpt(readLogRecord(printed.text)?.text ?? printed.text, OUTPUT_WIDTH)}`;
  });
  if (before === after) return [];
  const own = calls.filter((call) => call.node === target && call.file === undefined);
  const isSilent = own.length > 0 && own.every(({ start }) => start.eventIndex <= violation.eventIndex);
  const remark = isSilent ? ` [${target} makes no more calls]` : '';
  const intro = `Last retry (${tries.length} in total), at ${formatMicros(last.start.atMicros)}`;
  return [`${intro}: ${describeRequest(last, values)} -> ${after}${remark}`];
}
