/**
 * Reports a campaign to GitHub Actions, with findings as annotations and the whole report as a job summary. See
 * "Workflow commands for GitHub Actions" in the GitHub docs.
 */
import fs from 'node:fs';
import { escapeMarkup, PLAIN } from '@barksim/debugger';
import type { SourcePlace } from '@barksim/sim-core';
import { maskPrivateValues } from '@barksim/wire';
import { describeHistory } from '../../output/campaign-history.ts';
import type { CampaignReport, CampaignReporter } from '../../output/campaign-report.ts';
import { replayLine } from '../../output/command-lines.ts';
import { atCommit, describeCommit } from '../../output/commit-text.ts';
import { writeOrWarn } from '../../output/out-directory.ts';
import { describeOutdated } from '../../output/replay-text.ts';
import type { Terminal } from '../../output/terminal.ts';
import { describeRefusals } from '../../output/tested-text.ts';
import { pathInRepository } from '../../project/commit.ts';
import { pageFileOf } from '../page/failure-page.ts';
import { findingsOf, type CampaignFinding } from './campaign-findings.ts';
import { describeTotals } from './campaign-text.ts';

/** GitHub shows at most ten errors per step. */
const MAX_ANNOTATIONS = 10;

export const githubReporter: CampaignReporter = {
  isDocument: false,
  report(report, terminal) {
    const findings = findingsOf(terminal, report);
    writeSummary(terminal, summaryOf(terminal, report, findings));
    const { scenario, coverage } = report.result;
    const errors = findings.slice(0, MAX_ANNOTATIONS).map(({ name, summary, story = [], command, place, commit }) => {
      const found = commit === undefined ? [] : [`Found at ${describeCommit(commit)}.`];
      const reproduce = command === undefined ? [] : [`Reproduce: ${command}`];
      const lines = [summary, ...story, ...describeRefusals(coverage), ...found, ...reproduce];
      return annotation('error', `${scenario}: ${name}`, lines.join('\n'), place);
    });
    const warnings = report.saved
      .filter(({ isOutdated }) => isOutdated)
      .map(({ savedFile }) => annotation('warning', `${scenario}: outdated file`, describeOutdated(savedFile)));
    return [...errors, ...warnings].join('\n');
  },
  reportError: (scenario, message) => annotation('error', scenario, message),
};

function annotation(level: 'error' | 'warning', title: string, message: string, place?: SourcePlace): string {
  const file = place && pathInRepository(place.file);
  const properties = Object.entries({ title, ...(file !== undefined && { file, line: String(place!.line) }) }).map(
    ([name, value]) => `${name}=${escapeData(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`,
  );
  return `::${level} ${properties.join(',')}::${escapeData(message)}`;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function writeSummary(terminal: Terminal, markdown: string): void {
  const file = terminal.summaryFile;
  if (file === undefined) return;
  writeOrWarn(terminal, `the job summary ${file}`, () => fs.appendFileSync(file, maskPrivateValues(markdown)));
}

/** Builds the job summary. It uses HTML elements because their content needs no Markdown escaping. */
function summaryOf(terminal: Terminal, report: CampaignReport, findings: readonly CampaignFinding[]): string {
  const uncovered = report.uncovered.length === 0 ? [] : [`Not covered: ${report.uncovered.join(', ')}`];
  const refusals = describeRefusals(report.result.coverage);
  const plain = { ...terminal, style: PLAIN };
  const history = report.history === undefined ? [] : [describeHistory(plain, report.history)];
  const figures = [describeTotals(plain, report), ...refusals, ...uncovered, ...history].join('\n');
  const sections = findings.flatMap((finding) => {
    const { name, summary, details } = finding;
    const title = `<b>${escapeMarkup(name)}</b>: ${escapeMarkup(summary)}`;
    const folded = `<details><summary>${title}</summary>\n\n${preformatted(details)}\n\n</details>`;
    return [folded, ...describeReproduction(terminal, report, finding)];
  });
  const title = `### barksim: ${report.result.scenario}`;
  return `${[title, preformatted(figures), ...sections].join('\n\n')}\n\n`;
}

/** Says how to see the run that the summary describes. Its seed alone gives the longer run from before shrinking. */
function describeReproduction(terminal: Terminal, report: CampaignReport, finding: CampaignFinding): string[] {
  const { command, file } = finding;
  const rerun = command === undefined ? [] : [preformatted(command)];
  if (file === undefined) return rerun;
  const page = report.hasPages ? `open <code>${escapeMarkup(pageFileOf(file))}</code> or ` : '';
  return [
    `To see this run, download the job's failure files, and ${page}replay it:`,
    preformatted(atCommit(finding.commit, replayLine(terminal, file))),
    'Without those files, you can rerun the seed, which gives the run before any shrinking:',
    ...rerun,
  ];
}

function preformatted(text: string): string {
  return `<pre>${escapeMarkup(text)}</pre>`;
}
