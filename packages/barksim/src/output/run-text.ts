/** The text output of `barksim run`, except for the first violation. */
import { printable, wrapped } from '@barksim/debugger';
import { formatMicros, grouped, titleOf, type Gap, type ReportedViolation, type RunReport } from '@barksim/sim-core';
import { span } from './numbers.ts';
import { describeRemarks } from './remarks-text.ts';
import { coverageTable } from './tables.ts';
import type { Terminal } from './terminal.ts';
import { describeGaps, describeTested } from './tested-text.ts';

/** A run without a violation. */
interface FinishedRun {
  readonly report: RunReport;
  readonly gaps: readonly Gap[];
  readonly wallMillis: number;
}

export function describeRun(
  terminal: Terminal,
  { report, gaps, wallMillis }: FinishedRun,
  showsDetails: boolean,
): string {
  const { style, width } = terminal;
  const { scenario, seed, bug, events, simulatedMicros, fingerprint, strict, inconclusive, coverage } = report;
  const undecided = [
    'No property was violated, but some checks could not be decided:',
    ...inconclusive.map((reason) => wrapped(reason, width, '  ', '    ')),
    '',
  ];
  const verdict = inconclusive.length + gaps.length === 0 ? 'Pass' : 'Inconclusive';
  const times = `${formatMicros(simulatedMicros)} of virtual time, ${span(wallMillis * 1_000)} of wall-clock time`;
  return [
    `${style.strong(verdict)}  ${scenario}, seed ${seed}${bug === undefined ? '' : `, bug ${bug} planted`}`,
    ...(inconclusive.length === 0 ? [] : undecided),
    ...describeTrial(report),
    `  ${grouped(events)} events in ${times}`,
    `  fingerprint ${fingerprint}${strict ? ' (strict)' : ''}`,
    ...(gaps.length === 0 ? [] : ['', describeGaps(terminal, gaps)]),
    '',
    describeTested(terminal, report, showsDetails),
    ...describeRemarks(terminal, report.remarks).flatMap((text) => ['', text]),
    ...(showsDetails ? ['', style.strong('Coverage'), coverageTable(coverage, width)] : []),
  ].join('\n');
}

/** Describes the requests sent by a `serialRuns` seed, such as `trial-3`. Returns no lines for an ordinary seed. */
function describeTrial({ plan }: FinishedRun['report']): string[] {
  if (plan.script === undefined) return [];
  const { mode = 'serial', examples = [], order = [] } = plan.script.sending ?? {};
  const routes = order.map((at) => printable(examples[at]!.route));
  if (mode === 'serial') return ['  the trial compared nothing; run `fuzz` to see why'];
  if (mode === 'fault') return [`  the trial sends ${routes[0]} with a fault`];
  return [`  the trial sends ${routes.join(' and ')} concurrently`];
}

/** Returns a short paragraph for each violation that the report doesn't show in full. */
export function describeOtherViolations(
  { style, width }: Pick<Terminal, 'style' | 'width'>,
  others: readonly ReportedViolation[],
): string[] {
  return others.map((violation) =>
    [
      `${style.bad('Also')} ${printable(titleOf(violation))}`,
      wrapped(printable(violation.seen), width, '  ', '  '),
    ].join('\n'),
  );
}
