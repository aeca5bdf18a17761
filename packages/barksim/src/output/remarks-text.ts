/** Lists things that didn't fail a run: warnings, accepted findings, and errors from steps with unknown outcomes. */
import { printable, wrapped } from '@barksim/debugger';
import type { CampaignResult, CountedRemark } from '@barksim/fuzzer';
import { counted, grouped, type Remark, type Scenario, type Tested } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

type Output = Pick<Terminal, 'style' | 'width' | 'configuredBy'>;

interface ErrorTotal {
  readonly text: string;
  readonly count: number;
  readonly steps: readonly string[];
}

/** Maximum number of errors in a summary. Messages with random content could otherwise make the list endless. */
const MAX_ERRORS = 20;

/** Returns the entries in `rules.accept` that matched no finding. Empty if the campaign ended early. */
export function findUnseen({ accept = {} }: Scenario, { remarks, endedBy }: CampaignResult): string[] {
  if (endedBy !== 'seeds' && endedBy !== 'time') return [];
  return Object.keys(accept).filter((title) => !remarks.some((remark) => remark.title === title));
}

/** Returns a paragraph for each warning, and one for the accepted findings. */
export function describeRemarks(
  { style, width, configuredBy = 'file' }: Output,
  remarks: readonly (Remark | CountedRemark)[],
  unseen: readonly string[] = [],
): string[] {
  const warnings = remarks
    .filter(({ kind }) => kind === 'warning')
    .map((remark) =>
      [
        `${style.strong('Warning')} ${printable(remark.title)}${describeSeeds(remark)}`,
        wrapped(printable(remark.seen), width, '  ', '  '),
      ].join('\n'),
    );
  const options = ' Set `rules.failOnWarnings` for a full report, or use `rules.accept` to hide it.';
  const advice = `A warning may be a false alarm.${configuredBy === 'file' ? options : ''}`;
  const accepted = [
    ...remarks
      .filter(({ kind }) => kind === 'accepted')
      .map((remark) => `  ${printable(remark.title)}${describeSeeds(remark)}`),
    ...unseen.map(
      (title) =>
        `  ${printable(title)} ${style.strong('(never occurred; remove it from `rules.accept` if it is fixed)')}`,
    ),
  ];
  return [
    ...warnings,
    ...(warnings.length === 0 ? [] : [style.faint(wrapped(advice, width))]),
    ...(accepted.length === 0 ? [] : [[style.strong('Accepted'), ...accepted].join('\n')]),
  ];
}

function describeSeeds(remark: Remark | CountedRemark): string {
  if (!('seeds' in remark)) return '';
  return remark.seeds <= 1 ? ` (seed ${remark.seed})` : ` (${counted(remark.seeds, 'seed')}, first ${remark.seed})`;
}

/** Lists the errors that left a step's outcome unknown, rarest first, because a bug may be hiding among them. */
export function describeUnknownSteps({ style, width }: Output, { steps = {} }: Tested): string[] {
  const errors = totalErrors(steps).sort(
    (left, right) => left.count - right.count || (left.text < right.text ? -1 : 1),
  );
  const more = errors.length - MAX_ERRORS;
  const lines = [
    ...errors.slice(0, MAX_ERRORS).map(describeError),
    ...(more > 0 ? [`${counted(more, 'other error')}; use --json to see them`] : []),
  ].map((line) => wrapped(printable(line), width, '  ', '    '));
  return lines.length === 0 ? [] : [[style.strong("Step errors that don't count as violations"), ...lines].join('\n')];
}

function totalErrors(steps: NonNullable<Tested['steps']>): ErrorTotal[] {
  const totals = new Map<string, ErrorTotal>();
  for (const [step, { errors = {} }] of Object.entries(steps))
    for (const [text, count] of Object.entries(errors)) {
      const earlier = totals.get(text) ?? { count: 0, steps: [] };
      totals.set(text, { text, count: earlier.count + count, steps: [...earlier.steps, step] });
    }
  return [...totals.values()];
}

function describeError({ text, count, steps }: ErrorTotal): string {
  return `${steps.length === 1 ? steps[0] : counted(steps.length, 'step')}: ${grouped(count)} × ${text}`;
}
