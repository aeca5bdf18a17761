/** Reports whether a rule violation leads to user-visible harm, such as data loss. */
import { describeFailure, printable, wrapped } from '@barksim/debugger';
import { counted, HARMS, type Failure } from '@barksim/sim-core';
import type { CampaignReport } from '../../output/campaign-report.ts';
import { fuzzLine, replayLine, shrinkFurtherLines } from '../../output/command-lines.ts';
import type { Terminal } from '../../output/terminal.ts';

/** Reports whether a violated invariant turned out to harm users. Returns an empty string if that wasn't checked. */
export function describeHarm(terminal: Terminal, report: CampaignReport): string {
  if (report.harm === undefined) return '';
  const { style, width } = terminal;
  const { rule, runs, found, problem } = report.harm;
  if (problem !== undefined) {
    const stopped = `The search for user-visible harm stopped after ${counted(runs, 'run')}. The rule is still broken.`;
    return `${style.strong(stopped)}\n${wrapped(printable(problem.split('\n', 1)[0]!), width)}`;
  }
  if (found === undefined) {
    const advice = `That doesn't make '${printable(rule)}' safe to break. To keep looking for harm, add --only-harm.`;
    const verdict = style.strong(
      `No user-visible harm found in ${counted(runs, 'run')}, but the rule is still broken.`,
    );
    return `${verdict}\n${wrapped(advice, width)}`;
  }
  const { failure, file, smallFile } = found;
  const saved = smallFile ?? file;
  const command = saved === undefined ? harmLine(terminal, report) : replayLine(terminal, saved);
  const verdict = style.bad(`${harmVerdictOf(failure)}.`);
  const end = failure.violation.harm === undefined ? 'it fails' : 'the harm is done';
  return [
    `${verdict} This run ignores internal invariants and continues until ${end}:\n`,
    describeFailure(failure, command, { ...terminal, showsFingerprint: false, showsDetails: report.showsDetails }),
    ...(file === undefined ? [] : shrinkFurtherLines(terminal, file, failure)),
  ].join('\n');
}

export function harmVerdictOf({ violation: { harm } }: Failure): string {
  return harm === undefined ? 'This leads to another failure' : HARMS[harm].verdict;
}

/** Returns the `fuzz` command that reproduces the user-visible failure in `report.harm`. */
export function harmLine(terminal: Terminal, { result, options, harm }: CampaignReport): string {
  return fuzzLine(terminal, result.scenario, harm!.seed, options);
}
