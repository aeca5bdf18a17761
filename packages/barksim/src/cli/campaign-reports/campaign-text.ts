/** Reports a campaign as text: the first failure, the totals, what was tested, and all failures grouped by title. */
import { describeFailure, printable, wrapped } from '@barksim/debugger';
import { countFailedSeeds, DEPENDENCE_IN_WORDS, keyOfFailure, verdictOf, type CampaignResult } from '@barksim/fuzzer';
import { counted, grouped, IGNORED, NO_FAULTS, titleOf } from '@barksim/sim-core';
import { describeHistory } from '../../output/campaign-history.ts';
import {
  failuresByTitle,
  gapsLine,
  reproduceLine,
  type CampaignReport,
  type CampaignReporter,
  type FailureGroup,
} from '../../output/campaign-report.ts';
import { describeCodeCoverage } from '../../output/code-coverage.ts';
import { brokenSeedLine, replayLine, shrinkFurtherLines } from '../../output/command-lines.ts';
import { describeCommit } from '../../output/commit-text.ts';
import { describeDivergence } from '../../output/divergence-text.ts';
import { span } from '../../output/numbers.ts';
import { describeRemarks } from '../../output/remarks-text.ts';
import { alignedRows, coverageTable } from '../../output/tables.ts';
import { splitAtQuotes, type Terminal } from '../../output/terminal.ts';
import {
  describeFailed,
  describeFirstRun,
  describeGaps,
  describeIncomplete,
  describeMissingTrials,
  describeRefusals,
  describeSerialRuns,
  describeTested,
} from '../../output/tested-text.ts';
import { describeUnexpected } from '../../output/unexpected-text.ts';
import { findingsOf } from './campaign-findings.ts';
import { faultTable, withoutFaults } from './fault-table.ts';
import { describeHarm } from './harm-text.ts';

const SHOWN_PER_TITLE = 3;

export const textReporter: CampaignReporter = {
  isDocument: false,
  report(report, terminal) {
    const { bug, result, codeCoverage, showsDetails } = report;
    const totals = describeTotals(terminal, report);
    // An incomplete campaign leads with the totals, because their first line says what is missing.
    const isIncomplete = verdictOf(result) === 'incomplete';
    const sections = [
      isIncomplete ? totals : '',
      brokenSeed(terminal, report),
      firstFailure(terminal, report),
      describeHarm(terminal, report),
      ...gaps(terminal, report),
      savedFailures(terminal, report),
      isIncomplete ? '' : totals,
      ...whatWasTested(terminal, report),
      codeCoverage === undefined ? '' : describeCodeCoverage(terminal, codeCoverage, showsDetails),
      ...failureGroups(terminal, report),
      ...describeRemarks(terminal, result.remarks, report.unseen),
      describeUnexpected(terminal, bug, result.failures),
      inconclusiveSeeds(terminal, report),
      diagnosis(terminal, result),
      report.history === undefined ? '' : describeHistory(terminal, report.history),
      missingResults(terminal, result),
      commandsForOthers(terminal, report),
    ];
    return sections.filter((section) => section !== '').join('\n\n');
  },
};

/** Whether to omit the fault-free run's errors, because the gap that stopped the campaign has to be fixed first. */
function showsOnlyGaps({ result, showsDetails }: CampaignReport): boolean {
  return result.endedBy === 'first-run' && result.gaps.length > 0 && !showsDetails;
}

function whatWasTested(terminal: Terminal, report: CampaignReport): string[] {
  const { result, uncovered, showsDetails } = report;
  if (result.seedsRun === 0) return [describeSerialRuns(terminal, result.tested)];
  // Failures end runs early, so missing coverage isn't worth reporting after one.
  const hasFailed = result.failures.length > 0 || result.nondeterministic.length > 0;
  const isMissing = uncovered.length > 0 && !hasFailed && result.endedBy !== 'first-run';
  const tested = showsOnlyGaps(report) ? { ...result.tested, steps: {} } : result.tested;
  return [
    hasFailed && !showsDetails
      ? describeRefusals(result.coverage).join()
      : describeTested(terminal, { ...result, tested, waivers: report.waivers }, showsDetails),
    describeSerialRuns(terminal, result.tested),
    ...(showsDetails ? details(terminal, result) : []),
    isMissing ? wrapped(`Not covered: ${uncovered.join(', ')}`, terminal.width, '', '  ') : '',
  ];
}

function details({ style, width }: Terminal, { faults, coverage }: CampaignResult): string[] {
  return [
    Object.keys(faults).length === 0 ? '' : `${style.strong('Faults')} (number of runs)\n${faultTable(faults, width)}`,
    `${style.strong('Coverage')} (across all runs)\n${coverageTable(withoutFaults(coverage, faults), width)}`,
  ];
}

function gaps(terminal: Terminal, report: CampaignReport): string[] {
  if (report.result.gaps.length === 0) return [];
  const command = gapsLine(terminal, report);
  return [
    describeGaps(terminal, report.result.gaps),
    command === undefined ? '' : `${terminal.style.strong('Reproduce:')} ${command}`,
  ];
}

/** Formats a campaign's verdict and totals. */
export function describeTotals({ style }: Terminal, report: CampaignReport): string {
  const { result, options, workers, commit, showsDetails } = report;
  const verdict = describeVerdict(style, result) + describeMissingTrials(result);
  const bug = options.bug === undefined ? '' : ` with bug ${options.bug} planted`;
  const verified = `${grouped(result.verifiedSeeds)} also ran with mutation checks and in a separate process`;
  const interrupted = result.endedBy === 'interrupted' ? style.bad(' (interrupted)') : '';
  return [
    `${style.strong(result.scenario)}${bug}: ${verdict}${interrupted}`,
    `  ${counted(result.events, 'event')}, ${span(result.simulatedMicros)} of virtual time`,
    `  in ${span(result.wallMillis * 1_000)} with ${counted(workers, 'worker')}`,
    ...(commit === undefined ? [] : [`  at ${describeCommit(commit)}`]),
    ...(showsDetails ? [`  combined fingerprint of all seeds: ${result.fingerprint}`] : []),
    ...(options.onlyHarm === true ? [describeIgnored(result)] : []),
    ...(result.verifiedSeeds === 0 ? [] : [`  each seed ran twice, and ${verified}`]),
  ].join('\n');
}

function describeIgnored({ coverage }: CampaignResult): string {
  const rules = Object.keys(coverage).flatMap((name) => (name.startsWith(IGNORED) ? name.slice(IGNORED.length) : []));
  const ignored = rules.length === 0 ? '' : `; ignored invariant violations: ${printable(rules.join(', '))}`;
  return `  only user-visible harm was checked${ignored}`;
}

function describeVerdict(style: Terminal['style'], result: CampaignResult): string {
  const { failures, nondeterministic, broken } = result;
  const seeds = counted(result.seedsRun, 'seed');
  if (nondeterministic.length > 0)
    return style.bad(`nondeterminism in ${grouped(nondeterministic.length)} of ${seeds}`);
  const failed = countFailedSeeds(failures);
  if (result.endedBy === 'first-run' || (failed === 0 && failures.length > 0))
    return style.bad(describeFirstRun(result));
  if (failed > 0) return style.bad(describeFailed(result, failures));
  if (broken !== undefined) return style.bad(`stopped at seed ${broken.seed}, after ${seeds}`);
  if (result.missing !== undefined) return style.bad(`incomplete after ${seeds}, because results are missing`);
  if (verdictOf(result) === 'incomplete') return style.bad(describeIncomplete(result));
  if (result.gaps.length > 0 || result.undecided.length > 0) return style.bad(`${seeds}, inconclusive`);
  return result.seedsRun === 0 ? style.bad('no seeds ran') : style.strong(`${seeds}, no failures`);
}

function firstFailure(terminal: Terminal, report: CampaignReport): string {
  const options = { ...terminal, showsDetails: report.showsDetails };
  const saved = report.saved.find(({ failure }) => failure !== undefined);
  if (saved?.failure !== undefined) return describeFailure(saved.failure, replayLine(terminal, saved.file), options);
  const first = failuresByTitle(report.result)
    .flat()
    .find(({ failure }) => failure !== undefined);
  if (first?.failure === undefined) return '';
  const file = report.files.get(keyOfFailure(first));
  const command = reproduceLine(terminal, report, first);
  return [
    describeFailure(first.failure, command, options),
    ...(file === undefined ? [] : shrinkFurtherLines(terminal, file, first.failure)),
  ].join('\n');
}

/** Lists the commands that reproduce the violations elsewhere. They go last, because people read logs from the end. */
function commandsForOthers(terminal: Terminal, report: CampaignReport): string {
  const violations = findingsOf(terminal, report).filter(({ kind }) => kind === 'violation');
  const commands = new Set(violations.map(({ command }) => `  ${command}`));
  if (commands.size === 0) return '';
  const changes = report.commit?.isDirty === true ? ', with your uncommitted changes' : '';
  return [terminal.style.strong(`To reproduce on another machine${changes}:`), ...commands].join('\n');
}

function savedFailures({ style }: Terminal, { saved }: CampaignReport): string {
  if (saved.length === 0) return '';
  const rows = saved.flatMap(({ savedFile, isSimilar, failure }) =>
    failure ? [[printable(titleOf(failure.violation)), isSimilar ? `a run similar to ${savedFile}` : savedFile]] : [],
  );
  const title = style.strong('Saved failures');
  const outdated = saved.filter(({ isOutdated }) => isOutdated).length;
  const caveat = outdated === 0 ? '' : ` (${outdated} outdated)`;
  if (rows.length === 0) return `${title}: ${saved.length} not reproduced${caveat}`;
  return `${title}: ${style.bad(`${rows.length} of ${saved.length} failed`)}${caveat}\n${alignedRows(rows)}`;
}

function failureGroups(terminal: Terminal, report: CampaignReport): string[] {
  const { failures } = report.result;
  const isFirst = report.saved.every(({ failure }) => failure === undefined);
  // A single failure has already been reported in full.
  const isReported = isFirst && failures.length === 1 && failures[0]?.failure !== undefined;
  const groups = isReported ? [] : failuresByTitle(report.result);
  const advice = "If you can live with a finding, accept it in the scenario: rules: { accept: { 'title': 'reason' } }";
  return [
    ...groups.map((group, place) => describeGroup(terminal, report, group, isFirst && place === 0)),
    (terminal.configuredBy ?? 'file') === 'file' && failures.some(({ property, title }) => property !== title)
      ? terminal.style.faint(wrapped(advice, terminal.width))
      : '',
  ];
}

/** Lists the seeds that failed with the same problem. `isReported` is true if the first was already shown in full. */
function describeGroup(
  terminal: Terminal,
  report: CampaignReport,
  failures: FailureGroup,
  isReported: boolean,
): string {
  const { style, width } = terminal;
  const [first] = failures;
  const shown = failures.slice(0, SHOWN_PER_TITLE);
  const rows = shown.map((each) => [
    `seed ${each.seed}`,
    `event ${grouped(each.eventIndex)}`,
    report.files.get(keyOfFailure(each)) ?? '',
  ]);
  const { violation, story, plan } = first.failure ?? {};
  const lines = [...(violation?.seen.split('\n') ?? []), ...(story?.overlap ?? [])];
  // Show only the first line, since the rest is usually a long diff. Trials keep the rest, which lists the differing
  // rows.
  const seen = plan?.sharedSeed === undefined ? lines.slice(0, 1) : lines;
  const separator = first.title === first.property ? ':' : ',';
  return [
    `${style.bad(printable(first.title))}${separator} ${counted(failures.length, 'seed')}`,
    ...(isReported ? [] : seen.map((line) => wrapped(printable(line), width, '  ', '  '))),
    alignedRows(rows),
    ...(failures.length > shown.length ? [`  and ${counted(failures.length - shown.length, 'more seed')}`] : []),
    `  ${style.strong('Replay:')} ${reproduceLine(terminal, report, first)}`,
  ].join('\n');
}

function inconclusiveSeeds({ width, style }: Terminal, report: CampaignReport): string {
  const seeds = report.result.undecided.filter(({ seed }) => seed !== NO_FAULTS || !showsOnlyGaps(report));
  if (seeds.length === 0) return '';
  const shown = seeds
    .slice(0, SHOWN_PER_TITLE)
    .map(({ seed, reasons }) => wrapped(`seed ${seed}: ${reasons.join('; ')}`, width, '  ', '    '));
  return [`${style.strong('Inconclusive')}: ${counted(seeds.length, 'seed')}`, ...shown].join('\n');
}

function missingResults({ style }: Terminal, { missing }: CampaignResult): string {
  if (missing === undefined) return '';
  return [style.bad('Results are missing:'), ...missing.map((text) => `  ${printable(text)}`)].join('\n');
}

function diagnosis({ style, width }: Terminal, { nondeterministic: [first] }: CampaignResult): string {
  if (first?.dependence === undefined) return '';
  const cause = `${DEPENDENCE_IN_WORDS[first.dependence]}.`;
  return describeDivergence({ errorStyle: style, width }, first.divergence, cause);
}

function brokenSeed(terminal: Terminal, { result, options }: CampaignReport): string {
  if (result.broken === undefined) return '';
  const { seed, message, isEndless = false, isTimedOut = false } = result.broken;
  const [problem = '', ...quoted] = splitAtQuotes(message);
  const { style, width } = terminal;
  const label = style.bad(isTimedOut ? 'Inconclusive' : 'Harness error');
  return [
    `${label}: seed ${seed} ${isEndless ? 'did not finish' : 'could not run'}, so the campaign stopped`,
    wrapped(problem, width, '  ', '  '),
    ...quoted.map(printable),
    `  ${style.strong('Reproduce:')} ${brokenSeedLine(terminal, result.scenario, result.broken, options)}`,
  ].join('\n');
}
