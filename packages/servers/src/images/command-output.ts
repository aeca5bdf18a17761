/** Shortens the output of a failed or slow build or migration command. */
import { stripVTControlCharacters } from 'node:util';
import { readLogRecord } from '@barksim/sim-core';
import { withOriginalPaths } from '../confinement/project-copy.ts';
import { quoteLines } from '../supervised/server-error.ts';

const SHOWN_LINES = 30;
const LAST_LINES = 3;
/** Matches JSON, but not objects printed by `console.error`, whose keys aren't double-quoted. */
const JSON_LINE = /^\{\s*".*\}$/;
const PROBLEM = /\berr|fail|fatal/i;

/** Formats output for the end of an error message. Omits routine JSON log lines, unless nothing else is left. */
export function describeOutput(output: string): string {
  const text = withOriginalPaths(stripVTControlCharacters(output)).trimEnd();
  if (text === '') return '';
  const all = text.split(/[\r\n]+/);
  const notable = all.map(linesToShow).filter((lines) => lines.length > 0);
  const lines = notable.length === 0 ? all : notable.flat();
  const omission = notable.length > 0 && notable.length < all.length ? ', without routine log lines' : '';
  const shown = lines.length > SHOWN_LINES ? lines.toSpliced(SHOWN_LINES / 2, lines.length - SHOWN_LINES, '…') : lines;
  return ` Its output${omission}:${quoteLines(shown)}`;
}

/** Formats a notice that the command hasn't printed its `stopAfter` string yet, quoting its latest output. */
export function describeWait(stopAfter: string, output: string): string {
  const lines = stripVTControlCharacters(output)
    .match(/[^\r\n]+/g)
    ?.slice(-LAST_LINES);
  const printed = lines === undefined ? 'has printed nothing.' : `last printed:${quoteLines(lines)}`;
  return `Still waiting for ${JSON.stringify(stopAfter)} (\`stopAfter\`). The command ${printed}`;
}

/** Returns a log record's message, or nothing for a routine record. Other lines are returned unchanged. */
function linesToShow(line: string): string[] {
  const record = readLogRecord(line);
  if (record === undefined) return JSON_LINE.test(line) && !PROBLEM.test(line) ? [] : [line];
  return record.isRoutine && record.error === undefined ? [] : (record.error ?? record.text).split('\n');
}
