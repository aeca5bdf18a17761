/** Describes a failure: the violated property, its story, and the command that reproduces it. */
import { counted, countFaults, formatMicros, HARMS, SECOND, type Failure } from '@barksim/sim-core';
import { PLAIN, type Style } from '../rendering/palette.ts';
import { printable, withPrintableTexts } from '../rendering/printable.ts';
import { nameRun } from './run-name.ts';
import { describeStarvation } from './starvation-text.ts';
import { formatStory, nameFocus } from './story-text.ts';
import { wrapped } from '../rendering/wrapped.ts';

export interface ReportOptions {
  /** How to color the report. Defaults to plain text. */
  readonly style?: Style;
  /** Maximum number of characters in a line. Default: 100. */
  readonly width?: number;
  /** Whether to show the story's events in full, instead of in two lines each. `false` also suggests `--details`. */
  readonly showsDetails?: boolean | undefined;
  /** Lines to show after the story. */
  readonly appendix?: readonly string[];
  /** Whether to show the run's fingerprint. Defaults to true. */
  readonly showsFingerprint?: boolean;
}

const DEFAULT_WIDTH = 100;
const LABEL_WIDTH = 10;
const TRACE_BACK = 'to trace it back, open the run with `barksim debug` and enter';

/**
 * Formats a failure as a readable report. `replayCommand` is the command that reproduces the run, or undefined if there
 * isn't one.
 *
 * @example
 * import { describeFailure, readFailureFile } from 'barksim';
 *
 * console.log(describeFailure(readFailureFile('failure.json'), 'npx barksim replay failure.json'));
 */
export function describeFailure(
  given: Failure,
  replayCommand: string | undefined,
  options: ReportOptions = {},
): string {
  const failure = withPrintableTexts(given);
  const { violation, story } = failure;
  const { style = PLAIN, width = DEFAULT_WIDTH, appendix = [] } = options;
  const fingerprint = options.showsFingerprint === false ? '' : `, fingerprint ${failure.fingerprint}`;
  const lines = [
    `${style.bad('Violated:')} ${style.strong(violation.property)}`,
    ...(violation.expected === violation.property ? [] : [labelled('expected', violation.expected, width)]),
    // An assertion's diff spans several lines.
    ...labelledLines('seen', given.violation.seen.split('\n').map(printable), width),
    ...labelledLines('overlap', story?.overlap ?? [], width),
    ...(violation.title === undefined ? [] : [`  ${'title'.padEnd(LABEL_WIDTH)}${violation.title}`]),
    ...(violation.harm === undefined ? [] : [labelled('harm', HARMS[violation.harm].description, width)]),
    labelled('at', describeMoment(failure), width),
    ...(story?.focus === undefined ? [] : [labelled('look at', nameFocus(story.focus), width)]),
    ...(story?.traceBack === undefined ? [] : [labelled('cause', `${TRACE_BACK} \`${story.traceBack}\``, width)]),
    ...(violation.nodes.length === 0 ? [] : [labelled('nodes', violation.nodes.join(', '), width)]),
    labelled('run', nameRun(failure) + fingerprint, width),
    ...(failure.foundIn === undefined ? [] : [labelled('size', describeSize(failure, failure.foundIn), width)]),
    ...clusterLines(failure, width),
    ...labelledLines('disk', story?.disk ?? [], width),
    ...labelledLines('faults', story?.assumptions ?? [], width),
    ...starvationLines(failure, style, width),
    ...(story === undefined ? [] : ['', ...formatStory(story, style, width, options.showsDetails)]),
    ...appendix,
    ...(replayCommand === undefined ? [] : ['', `${style.strong('Replay:')} ${replayCommand}`]),
  ];
  return lines.join('\n');
}

/** Points out a resized cluster, because code that assumes the declared node count can fail for that reason alone. */
function clusterLines({ plan: { nodeCounts = {} } }: Failure, width: number): string[] {
  const groups = Object.entries(nodeCounts).map(([group, count]) => counted(count, `${printable(group)} node`));
  return groups.length === 0 ? [] : [labelled('cluster', `resized to ${groups.join(', ')}`, width)];
}

function starvationLines({ starvation }: Failure, style: Style, width: number): string[] {
  if (starvation === undefined) return [];
  return [
    '',
    style.strong('Starvation'),
    ...describeStarvation(starvation).map((text) => wrapped(text, width, '  ', '    ')),
  ];
}

/**
 * Describes when the violation happened and how long the run continued afterward. For a check that is retried, the
 * violation's time is that of the first failed attempt.
 */
function describeMoment({ violation: { eventIndex, atMicros }, simulatedMicros }: Failure): string {
  const moment = `event ${eventIndex}, at ${formatMicros(atMicros)} of virtual time`;
  const laterSeconds = Math.floor((simulatedMicros - atMicros) / SECOND);
  return laterSeconds > 0 ? `${moment}; the run continues for another ${laterSeconds}s` : moment;
}

/** Describes the run's size before and after shrinking. Like the shrinker, it counts events up to the violation. */
function describeSize(
  { violation: { eventIndex: events }, plan }: Failure,
  found: NonNullable<Failure['foundIn']>,
): string {
  const faults = countFaults(plan);
  const change = found.events === events ? 'not shortened by' : `${counted(found.events, 'event')} before`;
  const size = `${counted(events, 'event')}, ${counted(faults, 'fault')}; ${change} shrinking`;
  if (found.isInterrupted === true) return `${size}, which was interrupted`;
  if (found.isTimedOut === true) return `${size}, which stopped at its time limit`;
  return found.maxEvents === undefined ? size : `${size}, which stopped at its event limit`;
}

function labelledLines(label: string, lines: readonly string[], width: number): string[] {
  return lines.map((line, place) => labelled(place === 0 ? label : '', line, width));
}

/** Wraps the text to the right of its label. */
function labelled(label: string, text: string, width: number): string {
  return wrapped(text, width, `  ${label.padEnd(LABEL_WIDTH)}`, ' '.repeat(LABEL_WIDTH + 2));
}
