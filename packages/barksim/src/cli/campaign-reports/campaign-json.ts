/** Reports a campaign as one JSON object. */
import { storyInLines } from '@barksim/debugger';
import { keyOfFailure, verdictOf } from '@barksim/fuzzer';
import type { CampaignReport, CampaignReporter } from '../../output/campaign-report.ts';
import { failingSeedLine } from '../../output/command-lines.ts';
import type { Terminal } from '../../output/terminal.ts';
import { unexpectedProperties } from '../../output/unexpected-text.ts';
import { harmLine } from './harm-text.ts';

export const jsonReporter: CampaignReporter = {
  isDocument: true,
  report(report, terminal) {
    const { result, saved, files, smallFiles, options, bug, workers, uncovered, unseen, codeCoverage } = report;
    const { failures, events, wallMillis } = result;
    return JSON.stringify({
      scenario: result.scenario,
      bug: options.bug ?? null,
      commit: report.commit ?? null,
      verdict: verdictOf(result),
      seedsRun: result.seedsRun,
      saved: saved.map(({ file, failure, isOutdated }) => ({
        file,
        property: failure?.violation.property ?? null,
        isOutdated,
      })),
      failures: failures.map(({ seed, property, title, failure, options: ownOptions }) => ({
        seed,
        property,
        title,
        harm: failure?.violation.harm ?? null,
        command: failingSeedLine(terminal, result.scenario, seed, ownOptions ?? options),
        file: files.get(keyOfFailure({ seed, title })) ?? null,
        smallFile: smallFiles.get(keyOfFailure({ seed, title })) ?? null,
        story: failure?.story === undefined ? null : storyInLines(failure.story),
      })),
      harmSearch: harmSearchOf(terminal, report),
      remarks: result.remarks,
      acceptedButUnseen: unseen,
      undecided: result.undecided,
      error: result.broken ?? null,
      nondeterministic: result.nondeterministic,
      verifiedSeeds: result.verifiedSeeds,
      events,
      simulatedMicros: result.simulatedMicros,
      eventsPerSecond: Math.round((1_000 * events) / Math.max(wallMillis, 1)),
      tested: result.tested,
      gaps: result.gaps,
      missing: result.missing,
      history: report.history,
      untried: result.untried ?? null,
      coverage: result.coverage,
      codeCoverage,
      faults: result.faults,
      uncovered,
      unexpectedProperties: unexpectedProperties(bug, failures),
      fingerprint: result.fingerprint,
      endedBy: result.endedBy,
      workers,
      wallMillis: Math.round(wallMillis),
    });
  },
  reportError: (scenario, message) => JSON.stringify({ scenario, error: message, seedsRun: 0, failures: [] }),
};

function harmSearchOf(terminal: Terminal, report: CampaignReport): object | null {
  if (report.harm === undefined) return null;
  const { rule, runs, found, problem = null } = report.harm;
  if (found === undefined) return { rule, runs, found: null, problem };
  const { failure, file = null, smallFile = null } = found;
  const { property, harm = null } = failure.violation;
  return {
    rule,
    runs,
    found: { property, harm, command: harmLine(terminal, report), file, smallFile },
    problem,
  };
}
