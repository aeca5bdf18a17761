/** Reports which of the user's code ran in processes, both as an lcov file and as text. */
import path from 'node:path';
import { printable } from '@barksim/debugger';
import { makeDirectory, writeAtomically } from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { counted, grouped, nodeKindsOf, safeFileName, type CodeCoverage, type Scenario } from '@barksim/sim-core';
import { accessOrRefuse, checkOutDirectory } from './out-directory.ts';
import { alignedRows } from './tables.ts';
import type { Terminal } from './terminal.ts';

const DIRECTORY = 'coverage/barksim';
const SHOWN_HANDLERS = 20;

interface ErrorHandler {
  readonly file: string;
  readonly line: number;
  /** The kind of handler, such as `catch`. */
  readonly kind: string;
}

export interface CodeCoverageReport {
  /** The lcov file. */
  readonly file: string;
  readonly sourceFiles: number;
  readonly lines: number;
  readonly reachedLines: number;
  readonly handlers: number;
  readonly unreachedHandlers: readonly ErrorHandler[];
}

/** Throws UsageError if the scenario has no processes or the coverage directory isn't writable. */
export function checkCodeCoverage(option: string, scenario: Scenario): void {
  if (!nodeKindsOf(scenario).some(({ realm }) => realm?.startCodeCoverage !== undefined))
    throw new UsageError(
      `${option} only measures Node.js processes, and ${scenario.name} doesn't have any: ` +
        "for state machines, use your test runner's coverage tool",
    );
  checkOutDirectory(DIRECTORY, option);
}

/** Writes a scenario's lcov file. Throws UsageError if that fails. */
export function saveCodeCoverage(scenario: string, coverage: CodeCoverage): CodeCoverageReport {
  const file = path.join(DIRECTORY, `${safeFileName(scenario.replaceAll('/', '-'))}.lcov`);
  const files = Object.entries(coverage).sort(([left], [right]) => (left < right ? -1 : 1));
  accessOrRefuse(`cannot write the code coverage to ${file}`, () => {
    makeDirectory(DIRECTORY);
    writeAtomically(file, files.map(([source, { lines }]) => lcovRecord(source, lines)).join(''));
  });
  const counts = files.flatMap(([, { lines }]) => Object.values(lines));
  return {
    file,
    sourceFiles: files.length,
    lines: counts.length,
    reachedLines: counts.filter((count) => count > 0).length,
    handlers: files.flatMap(([, { handlers }]) => Object.keys(handlers)).length,
    unreachedHandlers: files.flatMap(([source, { handlers }]) => unreachedIn(source, handlers)),
  };
}

/** Formats one file's lcov record. The lines are already sorted, because integer keys iterate in ascending order. */
function lcovRecord(file: string, lines: CodeCoverage[string]['lines']): string {
  const counts = Object.entries(lines);
  return [
    'TN:',
    `SF:${file}`,
    ...counts.map(([line, count]) => `DA:${line},${count}`),
    `LF:${counts.length}`,
    `LH:${counts.filter(([, count]) => count > 0).length}`,
    'end_of_record\n',
  ].join('\n');
}

function unreachedIn(file: string, handlers: CodeCoverage[string]['handlers']): ErrorHandler[] {
  return Object.keys(handlers)
    .filter((key) => handlers[key] === 0)
    .sort((left, right) => left.localeCompare(right, 'en', { numeric: true }))
    .map((key) => ({ file, line: Number.parseInt(key, 10), kind: key.slice(key.indexOf(' ') + 1) }));
}

/** Summarizes code coverage. The list of unreached handlers is truncated unless `showsAll` is true. */
export function describeCodeCoverage(
  { style }: Pick<Terminal, 'style'>,
  report: CodeCoverageReport,
  showsAll: boolean,
): string {
  const { file, sourceFiles, lines, reachedLines, handlers, unreachedHandlers: unreached } = report;
  const title = style.strong('Code coverage');
  if (lines === 0)
    return `${title}: none of your code ran in a simulated Node.js process. Dependencies and test files don't count.`;
  const shown = showsAll ? unreached : unreached.slice(0, SHOWN_HANDLERS);
  const rows = shown.map((handler) => [printable(`${handler.file}:${handler.line}`), printable(handler.kind)]);
  const reached = `${grouped(handlers - unreached.length)} of ${counted(handlers, 'error handler')}`;
  const files = counted(sourceFiles, 'file');
  return [
    `${title}: ${grouped(reachedLines)} of ${counted(lines, 'line')} and ${reached}, in ${files}`,
    `  written to ${file}`,
    ...(rows.length === 0 ? [] : ['', style.strong('Error handlers that no seed reached'), alignedRows(rows)]),
    ...(shown.length < unreached.length
      ? [`  and ${grouped(unreached.length - shown.length)} more; use --details to see them`]
      : []),
  ].join('\n');
}
