/** Lists a campaign's findings for CI reports: violations, and any other problem that keeps it from passing. */
import { describeFailure, printable, storyInLines } from '@barksim/debugger';
import { keyOfFailure } from '@barksim/fuzzer';
import {
  counted,
  grouped,
  titleOf,
  type Commit,
  type Failure,
  type SourcePlace,
  type ThrownFact,
} from '@barksim/sim-core';
import {
  failuresByTitle,
  gapsLine,
  type CampaignReport,
  type FailureGroup,
  type SavedFailure,
} from '../../output/campaign-report.ts';
import { brokenSeedLine, failingSeedLine, replayLine, runLine } from '../../output/command-lines.ts';
import { atCommit } from '../../output/commit-text.ts';
import type { Terminal } from '../../output/terminal.ts';
import { describeFailed } from '../../output/tested-text.ts';
import { harmLine, harmVerdictOf } from './harm-text.ts';

export interface CampaignFinding {
  readonly kind: 'violation' | 'error' | 'inconclusive';
  /** The violation's title, or the kind of problem. */
  readonly name: string;
  /** A one-line description. */
  readonly summary: string;
  /** The full description, not including the command that reproduces the problem. */
  readonly details: string;
  /** A command that reproduces the finding in another clone, without needing this campaign's failure files. */
  readonly command: string | undefined;
  /** The commit that `command` checks out. If `merge` added up several, it's the one that had this failure. */
  readonly commit?: Commit | undefined;
  /** The events that led to the violation, one sentence each. */
  readonly story?: readonly string[];
  /** The report's `look at` line, or else the one that noticed the violation. Absent if neither is known. */
  readonly place?: SourcePlace | undefined;
  /** The failure file that the campaign saved for the run that `details` describes. */
  readonly file?: string | undefined;
}

/** Lists nondeterminism first, then unfixed saved failures, then one violation per title, then other problems. */
export function findingsOf(terminal: Terminal, report: CampaignReport): CampaignFinding[] {
  const { result, options } = report;
  const { scenario, broken, nondeterministic, undecided, seedsRun } = result;
  const findings: CampaignFinding[] = [];
  const add = (kind: CampaignFinding['kind'], name: string, what: string, why: string, command?: string): void => {
    findings.push({ kind, name, summary: printable(`${what}: ${why}`), details: why, command });
  };
  const [different] = nondeterministic;
  if (different !== undefined) {
    const command = runLine(terminal, scenario, different.seed, { ...options, strict: true });
    const what = `nondeterminism in ${counted(nondeterministic.length, 'seed')}`;
    add('error', 'nondeterminism', what, different.divergence.summary, command);
  }
  findings.push(
    ...report.saved.flatMap((saved) => recurrence(terminal, saved)),
    ...failuresByTitle(result).map((failures) => violation(terminal, report, failures)),
  );
  const harm = report.harm?.found;
  if (harm !== undefined) {
    const { property, seen } = harm.failure.violation;
    const summary = printable(`${harmVerdictOf(harm.failure)}: ${seen}`);
    findings.push({
      ...findingOf(harm.failure, '', harmLine(terminal, report)),
      name: property,
      summary,
      file: harm.smallFile ?? harm.file,
    });
  }
  if (broken !== undefined) {
    const command = brokenSeedLine(terminal, scenario, broken, options);
    if (broken.isTimedOut === true)
      add('inconclusive', 'time limit', `seed ${broken.seed} did not finish`, broken.message, command);
    else add('error', 'harness error', `seed ${broken.seed} could not run`, broken.message, command);
  }
  if (result.endedBy === 'interrupted') {
    add('error', 'interrupted', 'the campaign was interrupted', `only ${counted(seedsRun, 'seed')} ran`);
  }
  for (const text of result.missing ?? []) add('error', 'missing results', 'results are missing', text);
  for (const { rule, text } of result.gaps) add('inconclusive', rule, 'not tested', text, gapsLine(terminal, report));
  const [open] = undecided;
  if (open !== undefined) {
    const what = `a check could not be decided for ${grouped(undecided.length)} of ${counted(seedsRun, 'seed')}`;
    const command = runLine(terminal, scenario, open.seed, options);
    add('inconclusive', 'inconclusive', what, open.reasons.join('\n'), command);
  }
  return findings.map(({ command, commit = report.commit, ...others }) => ({
    ...others,
    commit,
    command: command && atCommit(commit, command),
  }));
}

function recurrence(terminal: Terminal, { savedFile: file, failure }: SavedFailure): CampaignFinding[] {
  if (failure === undefined) return [];
  return [findingOf(failure, `replaying ${file} fails`, replayLine(terminal, file))];
}

function violation(terminal: Terminal, report: CampaignReport, failures: FailureGroup): CampaignFinding {
  const [{ seed, title, failure, options = report.options }] = failures;
  const { scenario } = report.result;
  const command = failingSeedLine(terminal, scenario, seed, {
    ...options,
    ...(failure?.options.strict === true ? { strict: true } : {}),
  });
  const count = describeFailed(report.result, failures);
  // A nondeterministic seed may not fail again.
  if (failure === undefined) return { kind: 'violation', name: title, summary: count, details: count, command };
  const key = keyOfFailure(failures[0]);
  return {
    ...findingOf(failure, count, command),
    commit: failure.commit,
    file: report.smallFiles.get(key) ?? report.files.get(key),
  };
}

function findingOf(failure: Failure, headline: string, command: string): CampaignFinding {
  const { expected, seen, about = [] } = failure.violation;
  const thrown = about.find((fact): fact is ThrownFact => fact.type === 'thrown');
  return {
    kind: 'violation',
    name: titleOf(failure.violation),
    summary: printable(`${headline}: expected ${expected}; saw ${seen}`),
    details: describeFailure(failure, undefined, { showsDetails: true }),
    command,
    story: failure.story === undefined ? [] : storyInLines(failure.story),
    place: failure.story?.focus?.place ?? thrown?.place,
  };
}
