/** Describes the replay of a failure, as text and as JSON. */
import { describeFailure, printable, storyInLines, wrapped, type ReportOptions } from '@barksim/debugger';
import type { Replay, ReplayOutcome } from '@barksim/fuzzer';
import { counted, coversTitle, ENGINE_VERSION, grouped, titleOf, type Commit, type Failure } from '@barksim/sim-core';
import { replayLine } from './command-lines.ts';
import { checkoutLine, describeCommit } from './commit-text.ts';
import type { Terminal } from './terminal.ts';

export interface ReplayReport {
  readonly saved: Failure;
  readonly file: string;
  readonly replay: Replay;
  /** The commit that the replay ran on. */
  readonly commit: Commit | undefined;
  /** A similar run with the same violation, found after the saved run stopped failing. */
  readonly other: { readonly failure: Failure; readonly file: string | undefined } | undefined;
  /** The number of similar runs that were tried. */
  readonly similarCount: number;
  /** Whether `--renew` has marked the file as current. Undefined without that option. */
  readonly isRenewed: boolean | undefined;
}

export function outcomeOf({ replay, other }: ReplayReport): ReplayOutcome {
  return other === undefined ? replay.outcome : 'reproduced';
}

export function describeReplay(
  terminal: Terminal & Pick<ReportOptions, 'appendix' | 'showsDetails'>,
  report: ReplayReport,
): string {
  const { replay, file, other } = report;
  const shown = other?.failure ?? replay.failure;
  const sentences = `${verdictOf(report)}${describeRepeats(replay)}${describeUnmatched(replay)}`;
  const verdict = [
    terminal.style.strong(wrapped(printable(sentences), terminal.width)),
    ...describeOtherCode(terminal, report),
    ...describeRenewal(terminal, report),
  ].join('\n');
  if (shown === undefined) return verdict;
  // If the similar run couldn't be saved, replaying the original file will find it again.
  const command = replayLine(terminal, other?.file ?? file);
  return `${describeFailure(shown, command, terminal)}\n\n${verdict}`;
}

/**
 * Points out that the failure file was saved at a different commit. If it was saved at this commit but with uncommitted
 * changes, that is only mentioned when the replay differs from the saved run.
 */
function describeOtherCode(
  { width }: Terminal,
  { saved: { commit: savedAt }, commit, replay }: ReplayReport,
): string[] {
  if (savedAt === undefined) return [];
  const isOther = commit !== undefined && commit.hash !== savedAt.hash;
  const isSameCode = commit !== undefined && !savedAt.isDirty;
  if (!isOther && (replay.isSameRun || isSameCode)) return [];
  const here = isOther ? `, but you are at ${describeCommit(commit)}` : '';
  const sentence = wrapped(`The file was saved at ${describeCommit(savedAt)}${here}.`, width);
  return isOther && !replay.isSameRun && !savedAt.isDirty
    ? [sentence, `To get that code: ${checkoutLine(savedAt)}`]
    : [sentence];
}

const OTHER_VERSION = 'saved by another version of barksim';

/** Says what `--renew` did, or how to use it if the file needs it. */
function describeRenewal(terminal: Terminal, report: ReplayReport): string[] {
  const { isRenewed, other } = report;
  const command = `${replayLine(terminal, report.file)} --renew`;
  if (isRenewed === true) {
    const doubt = report.replay.isSameRun ? [] : ['The run has changed, so check that the report shows the same bug.'];
    return ['Renewed: the file is marked as current.', ...doubt];
  }
  if (isRenewed === false && other?.file !== undefined && other.failure.foundIn !== undefined)
    return [`If this is the same bug, commit ${printable(other.file)} and delete the old file.`];
  // Files with a known bug never become regression tests.
  const mayKeep = other?.failure.options.bug === null;
  if (isRenewed === undefined && mayKeep) return [`To keep this run as a regression test too: ${command}`];
  const refusal = isRenewed === false ? ['Not renewed.'] : [];
  if (outcomeOf(report) !== 'outdated') return refusal;
  const advice =
    `Outdated: the file was ${OTHER_VERSION}, so its run may now miss the bug. Renew it with your fix undone ` +
    'for a moment. If nothing fails even then, fuzz to get a new file. To accept this one as it is, run `fuzz` or ' +
    'your tests with BARKSIM_RENEW=1.';
  return [...refusal, wrapped(advice, terminal.width), `Renew: ${command}`];
}

/** The warning that `fuzz` and tests print about a passing file from another engine version. */
export function describeOutdated(file: string): string {
  return (
    `${file} passes, but it was ${OTHER_VERSION}, so it may now miss its bug. ` +
    'To check it, undo your fix and use `barksim replay --renew`. To accept it, run this again with BARKSIM_RENEW=1'
  );
}

/** Explains why the replay needed more than one run, if it did. */
function describeRepeats({ hasDroppedRecordings, isSameRun, outcome }: Replay): string {
  const serverRecordings =
    ' The server replies in the failure file no longer match, so the replay started over with real servers.';
  const twice = ' The events differ from the saved run, so the replay ran twice to confirm that it is deterministic.';
  return (hasDroppedRecordings ? serverRecordings : '') + (isSameRun || outcome === 'nondeterministic' ? '' : twice);
}

/** Lists the saved changes to single events, such as a dropped message, that no longer match any event. */
function describeUnmatched({ report: { unmatchedInterventions: names } }: Replay): string {
  if (names.length === 0) return '';
  const more = names.length > 3 ? ` and ${names.length - 3} more` : '';
  return ` Some of the saved faults target events that no longer occur: ${names.slice(0, 3).join(', ')}${more}.`;
}

/** Points out that none of the saved faults had an effect, for example because the call that they target is gone. */
function describeIdle({ plan: { faults } }: Failure, { coverage }: Replay['report']): string {
  if (faults.length === 0 || faults.some(({ kind }) => `effect/${kind}` in coverage)) return '';
  return ' The saved faults had no effect this time. If your change only dodges them, fuzz to find the bug again.';
}

function verdictOf(result: Pick<ReplayReport, 'saved' | 'replay' | 'other' | 'similarCount'>): string {
  const { saved, replay, other, similarCount } = result;
  const property = titleOf(saved.violation);
  const { eventIndex } = saved.violation;
  const { outcome, report, isSameRun } = replay;
  const [found] = report.violations;
  if (other !== undefined)
    return `Reproduced: the saved run now passes, but a similar run (seed ${other.failure.seed}) fails the same check.`;
  switch (outcome) {
    case 'reproduced': {
      const position = `at event ${grouped(found!.eventIndex)} instead of ${grouped(eventIndex)}`;
      if (found!.eventIndex !== eventIndex) return `Reproduced: the same property fails, ${position}.`;
      return isSameRun
        ? 'Reproduced: same violation, same event, same fingerprint.'
        : 'Reproduced: the same property fails at the same event, but the run has changed.';
    }
    case 'different': {
      const version = saved.engine === ENGINE_VERSION ? '' : ` The file was ${OTHER_VERSION}.`;
      return `A different property fails: ${titleOf(found!)} instead of ${property}.${version}`;
    }
    case 'unchecked':
      return describeUnchecked(saved);
    case 'inconclusive': {
      const reasons = report.inconclusive.join('; ');
      return `Inconclusive: ${property} does not fail, but a check could not be decided: ${reasons}.`;
    }
    case 'nondeterministic':
      return 'Nondeterministic: two replays of the same file differ.';
    case 'outdated':
    case 'not-reproduced': {
      if (report.remarks.some(({ title }) => coversTitle(title, property)))
        return `Accepted: ${property} still occurs, but this scenario accepts it or only warns about it.`;
      if (saved.plan.sharedSeed !== undefined) return describePass(saved, 'against new serial runs');
      const where = similarCount === 0 ? 'in the saved run' : `in ${counted(similarCount, 'similar run')}`;
      return describePass(saved, where) + describeIdle(saved, report);
    }
  }
}

/** Explains that `shrink` has nothing to do, because the saved violation doesn't occur. */
export function describeUnshrinkable(terminal: Terminal, file: string, saved: Failure, replay: Replay): string {
  const verdict = verdictOf({ saved, replay, other: undefined, similarCount: 0 });
  const version = replay.outcome === 'outdated' ? ` The file was ${OTHER_VERSION}.` : '';
  return `${verdict}${version} To find out more: ${replayLine(terminal, file)}`;
}

function describePass({ violation, isCheckListed }: Failure, where: string): string {
  const doubt =
    isCheckListed === true ? '' : ' Make sure that the assertion or observer() check that reported it still exists.';
  return `Not reproduced ${where}: no violation of "${titleOf(violation)}".${doubt}`;
}

function describeUnchecked({ violation }: Failure): string {
  return (
    `Not checked: ${violation.property} no longer runs, so the bug may still be there. ` +
    'Restore the check, or update its name in the file.'
  );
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
    similarRuns: replayReport.similarCount,
    isRenewed: replayReport.isRenewed === true,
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
