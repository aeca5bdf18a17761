/** Describes the replay of a failure, as text and as JSON. */
import { describeFailure, printable, storyInLines, wrapped, type ReportOptions } from '@barksim/debugger';
import { OTHER_SEEDS, type Replay, type ReplayOutcome } from '@barksim/fuzzer';
import { coversTitle, grouped, titleOf, type Commit, type Failure } from '@barksim/sim-core';
import { replayLine } from './command-lines.ts';
import { checkoutLine, describeCommit } from './commit-text.ts';
import type { Terminal } from './terminal.ts';

export interface ReplayReport {
  readonly saved: Failure;
  readonly file: string;
  readonly replay: Replay;
  /** That of the code which has run now. */
  readonly commit: Commit | undefined;
  /** The same violation in a similar run, which was searched because the saved one is gone. */
  readonly other: { readonly failure: Failure; readonly file: string | undefined } | undefined;
}

export function outcomeOf({ replay, other }: ReplayReport): ReplayOutcome {
  return other === undefined ? replay.outcome : 'reproduced';
}

export function describeReplay(
  terminal: Terminal & Pick<ReportOptions, 'events' | 'describe'>,
  report: ReplayReport,
): string {
  const { replay, file, other } = report;
  const shown = other?.failure ?? replay.failure;
  const sentences = `${verdictOf(report)}${describeRepeats(replay)}${describeUnmatched(replay)}`;
  const verdict = [
    terminal.style.strong(wrapped(printable(sentences), terminal.width)),
    ...describeOtherCode(terminal, report),
  ].join('\n');
  if (shown === undefined) return verdict;
  // Without a file of its own, replaying the given one finds the other seed again.
  const command = replayLine(terminal, other?.file ?? file);
  return `${describeFailure(shown, command, terminal)}\n\n${verdict}`;
}

/** Says so if the code is at another commit than the file. Uncommitted changes matter only if the run has changed. */
function describeOtherCode(
  { width }: Terminal,
  { saved: { commit: savedAt }, commit, replay }: ReplayReport,
): string[] {
  if (savedAt === undefined) return [];
  const isOther = commit !== undefined && commit.hash !== savedAt.hash;
  if (!isOther && (replay.isSameRun || (commit !== undefined && !savedAt.isDirty))) return [];
  const here = isOther ? `, and this code is at ${describeCommit(commit)}` : '';
  const sentence = wrapped(`The file was saved at ${describeCommit(savedAt)}${here}.`, width);
  return isOther && !replay.isSameRun && !savedAt.isDirty
    ? [sentence, `To get that code: ${checkoutLine(savedAt)}`]
    : [sentence];
}

/** Says why the failure ran more than once, if it did not simply repeat. */
function describeRepeats({ hasDroppedRecordings, isSameRun, outcome }: Replay): string {
  const serverRecordings =
    ' The run departs from the server recording in its file, so it started again with the installed servers.';
  const twice = ' The fingerprint is not the saved one, so the file ran twice, with the same result.';
  return (hasDroppedRecordings ? serverRecordings : '') + (isSameRun || outcome === 'nondeterministic' ? '' : twice);
}

/** Names the interventions of the file that no longer affect anything, if there are any. */
function describeUnmatched({ report: { unmatchedInterventions: names } }: Replay): string {
  if (names.length === 0) return '';
  const more = names.length > 3 ? ` and ${names.length - 3} more` : '';
  return ` These interventions affected nothing: ${names.slice(0, 3).join(', ')}${more}.`;
}

function verdictOf({ saved, replay, other }: ReplayReport): string {
  const [property, { eventIndex }] = [titleOf(saved.violation), saved.violation];
  const { outcome, report, isSameRun } = replay;
  const [found] = report.violations;
  if (other !== undefined)
    return `Reproduced: the saved run does not fail any more, but a similar one with seed ${other.failure.seed} does.`;
  switch (outcome) {
    case 'reproduced':
      if (found!.eventIndex !== eventIndex)
        return `Reproduced: the same property fails, at event ${grouped(found!.eventIndex)} instead of ${grouped(eventIndex)}.`;
      return isSameRun
        ? 'Reproduced: same violation, same event, same fingerprint.'
        : 'Reproduced: the same property fails at the same event, but the run has changed.';
    case 'different':
      return `Another property fails: ${titleOf(found!)} instead of ${property}.`;
    case 'unchecked':
      return describeUnchecked(saved);
    case 'inconclusive':
      return `Inconclusive: ${property} does not fail, but a check could not be decided: ${report.inconclusive.join('; ')}.`;
    case 'nondeterministic':
      return 'Nondeterministic: two replays of the same file differ.';
    case 'gone':
      if (report.remarks.some(({ title }) => coversTitle(title, property)))
        return `Accepted: ${property} still occurs, but does not fail this scenario.`;
      if (saved.plan.sharedSeed !== undefined) return describeGone(saved, ', compared with new serial runs');
      return describeGone(
        saved,
        isSameRun ? ', in the same run' : `, also not with the same faults and ${OTHER_SEEDS} other seeds`,
      );
  }
}

export function describeGone({ violation, isCheckListed }: Failure, where = ''): string {
  const doubt =
    isCheckListed === true ? '' : ' Removing an assertion or observer that reported it would look the same.';
  return `Gone: ${titleOf(violation)} does not fail any more${where}.${doubt}`;
}

export function describeUnchecked({ violation }: Failure): string {
  return `Not checked: ${violation.property} does not run any more, so the bug may still be there. Restore the check, or write its new name into the file.`;
}

export function replayAsJson(replayReport: ReplayReport, wallMillis: number): object {
  const { saved, replay, other } = replayReport;
  const { story } = other?.failure ?? replay.failure ?? {};
  const { violations, inconclusive, events, simulatedMicros, fingerprint, strict, coverage, unmatchedInterventions } =
    replay.report;
  return {
    scenario: saved.scenario,
    seed: saved.failingSeed?.seed ?? null,
    bug: saved.options.bug,
    outcome: outcomeOf(replayReport),
    saved: { ...saved.violation, fingerprint: saved.fingerprint, commit: saved.commit ?? null },
    commit: replayReport.commit ?? null,
    violations,
    story: story === undefined ? null : storyInLines(story),
    inconclusive,
    events,
    simulatedMicros,
    fingerprint,
    strict,
    coverage,
    unmatchedInterventions,
    hasDroppedRecordings: replay.hasDroppedRecordings,
    otherSeed:
      other === undefined
        ? null
        : {
            seed: other.failure.failingSeed?.seed ?? null,
            violation: other.failure.violation,
            file: other.file ?? null,
          },
    wallMillis,
    ...(replay.divergence === undefined ? {} : { divergence: replay.divergence }),
  };
}
