/** Shortens the output of a migration command that has failed, or takes long. */
import { stripVTControlCharacters } from 'node:util';
import { readLogRecord } from '@barksim/sim-core';
import { withOriginalPaths } from '../confinement/project-copy.ts';
import { quoteLines } from '../supervised/server-error.ts';

const SHOWN_LINES = 30;
const LAST_LINES = 3;
/** An object that `console.error` prints has no double quotes around its keys. */
const JSON_LINE = /^\{\s*".*\}$/;
const PROBLEM = /\berr|fail|fatal/i;

/** Continues the message of an error. Leaves out routine lines of a JSON log, unless the output has nothing else. */
export function describeOutput(output: string): string {
  const text = withOriginalPaths(stripVTControlCharacters(output)).trimEnd();
  if (text === '') return '';
  const all = text.split(/[\r\n]+/);
  const notable = all.map(linesToShow).filter((lines) => lines.length > 0);
  const lines = notable.length === 0 ? all : notable.flat();
  const omission = notable.length > 0 && notable.length < all.length ? ', without the routine lines of its log' : '';
  const shown = lines.length > SHOWN_LINES ? lines.toSpliced(SHOWN_LINES / 2, lines.length - SHOWN_LINES, '…') : lines;
  return ` Its output${omission}:${quoteLines(shown)}`;
}

/** Shows the last lines as they are, because `stopAfter` may have to be a part of one. */
export function describeWait(stopAfter: string, output: string): string {
  const lines = stripVTControlCharacters(output)
    .match(/[^\r\n]+/g)
    ?.slice(-LAST_LINES);
  const printed = lines === undefined ? 'has printed nothing.' : `has last printed:${quoteLines(lines)}`;
  return `Still waiting for ${JSON.stringify(stopAfter)} (\`stopAfter\`). The command ${printed}`;
}

/** Returns the message of a log record, nothing for a routine record, and any other line as it is. */
function linesToShow(line: string): string[] {
  const record = readLogRecord(line);
  if (record === undefined) return JSON_LINE.test(line) && !PROBLEM.test(line) ? [] : [line];
  return record.isRoutine && record.error === undefined ? [] : (record.error ?? record.text).split('\n');
}
