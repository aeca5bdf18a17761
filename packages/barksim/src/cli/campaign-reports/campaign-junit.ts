/**
 * Reports a campaign as JUnit XML, which most CI services read, using the Jenkins schema (`junit-10.xsd`). Each
 * violation is a test case. One more test case stands for the campaign itself and fails on any other problem.
 */
import { escapeMarkup, PLAIN } from '@barksim/debugger';
import type { CampaignReporter } from '../../output/campaign-report.ts';
import { describeRefusals } from '../../output/tested-text.ts';
import { findingsOf, type CampaignFinding } from './campaign-findings.ts';
import { describeTotals } from './campaign-text.ts';

export const junitReporter: CampaignReporter = {
  isDocument: true,
  report(report, terminal) {
    const { scenario, wallMillis, coverage } = report.result;
    const output = [describeTotals({ ...terminal, style: PLAIN }, report), ...describeRefusals(coverage)].join('\n');
    return testSuites(scenario, findingsOf(terminal, report), output, wallMillis);
  },
  reportError: (scenario, message) =>
    testSuites(
      scenario,
      [{ kind: 'error', name: 'error', summary: message, details: message, command: undefined }],
      '',
      0,
    ),
};

function testSuites(
  scenario: string,
  findings: readonly CampaignFinding[],
  output: string,
  wallMillis: number,
): string {
  const violations = findings.filter(({ kind }) => kind === 'violation');
  const problems = findings.filter(({ kind }) => kind !== 'violation');
  const errors = problems.filter(({ kind }) => kind === 'error').length;
  const seconds = (wallMillis / 1_000).toFixed(3);
  const failures = findings.length - errors;
  const counts = `tests="${violations.length + 1}" failures="${failures}" errors="${errors}" time="${seconds}"`;
  const testCase = (name: string, content: readonly string[], time = ''): string[] => [
    `    <testcase classname="${escapeMarkup(scenario)}" name="${escapeMarkup(name)}"${time}>`,
    ...content,
    '    </testcase>',
  ];
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="barksim" ${counts}>`,
    `  <testsuite name="${escapeMarkup(scenario)}" ${counts}>`,
    ...testCase(
      'campaign',
      [...problems.map(problem), `      <system-out>${escapeMarkup(output)}</system-out>`],
      ` time="${seconds}"`,
    ),
    ...violations.flatMap((finding) => testCase(finding.name, [problem(finding)])),
    '  </testsuite>',
    '</testsuites>',
  ].join('\n');
}

function problem({ kind, name, summary, details, command }: CampaignFinding): string {
  const text = command === undefined ? details : `${details}\n\nReproduce: ${command}`;
  const element = kind === 'error' ? 'error' : 'failure';
  const attributes = `type="${escapeMarkup(name)}" message="${escapeMarkup(summary)}"`;
  return `      <${element} ${attributes}>${escapeMarkup(text)}</${element}>`;
}
