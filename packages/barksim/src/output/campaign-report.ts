/** The data in a campaign report, and the interface that reporters implement. */
import { keyOfFailure, type CampaignFailure, type CampaignResult, type SeedOptions } from '@barksim/fuzzer';
import { NO_FAULTS, rankOf, type Commit, type DisabledRule, type Failure, type PlantedBug } from '@barksim/sim-core';
import type { CampaignHistory } from './campaign-history.ts';
import type { CodeCoverageReport } from './code-coverage.ts';
import { failingSeedLine, replayLine, runLine } from './command-lines.ts';
import type { Terminal } from './terminal.ts';

/** A saved failure that was replayed before the campaign. */
export interface SavedFailure {
  /** The path of the failure file in the project's failures directory. */
  readonly savedFile: string;
  /** Whether the saved run passes, and only a similar one fails. */
  readonly isSimilar: boolean;
  /** The file to replay, which is the similar run's if it has one. */
  readonly file: string;
  /** Undefined if the failure no longer occurs. */
  readonly failure: Failure | undefined;
  /** Whether the file passes, but comes from another engine version. */
  readonly isOutdated: boolean;
}

/** The result of checking whether a rule violation leads to user-visible harm. */
export interface HarmReport {
  readonly rule: string;
  /** The seed that violated the rule. */
  readonly seed: string;
  readonly runs: number;
  readonly found: ExplainedFailure | undefined;
  /** Why the search ended early, if it did. */
  readonly problem?: string | undefined;
}

export interface ExplainedFailure {
  /** The shrunk failure if `smallFile` is set, and the original otherwise. */
  readonly failure: Failure;
  readonly file: string | undefined;
  readonly smallFile: string | undefined;
}

export interface CampaignReport {
  readonly result: CampaignResult;
  readonly saved: readonly SavedFailure[];
  /** Failure files by `keyOfFailure`. */
  readonly files: ReadonlyMap<string, string>;
  /** Shrunk failure files by `keyOfFailure`. */
  readonly smallFiles: ReadonlyMap<string, string>;
  /** The result of searching for user-visible consequences of a violation. Undefined if there was no search. */
  readonly harm?: HarmReport | undefined;
  /** Whether each finding's failure file gets an HTML page next to it. */
  readonly hasPages?: boolean;
  /** The commit that the campaign ran on. */
  readonly commit: Commit | undefined;
  /** Only set if `merge` added up several campaigns. `commit` is then the latest one's. */
  readonly history?: CampaignHistory | undefined;
  readonly options: SeedOptions;
  readonly bug: PlantedBug | undefined;
  readonly workers: number;
  /** Coverage that the scenario expects and the campaign did not reach. */
  readonly uncovered: readonly string[];
  /** The entries of `rules.disable`. */
  readonly waivers: readonly DisabledRule[];
  /** The entries of `rules.accept` that didn't match any problem that the campaign found. */
  readonly unseen: readonly string[];
  /** Undefined without `--coverage`. */
  readonly codeCoverage: CodeCoverageReport | undefined;
  /** Whether the text report includes tables of nodes, checks, faults and coverage. */
  readonly showsDetails: boolean;
}

/** An output format of `barksim fuzz` and `barksim merge`. To add one, write a reporter and list it in `REPORTERS`. */
export interface CampaignReporter {
  /** Whether the output is a standalone document, such as XML, that can go to a file but can't share a stream. */
  readonly isDocument: boolean;
  /** Returns the report, or an empty string if there is nothing to print. */
  report(report: CampaignReport, terminal: Terminal): string;
  /** Reports that the campaign could not run. Without this method, only the message on standard error is printed. */
  reportError?(scenario: string, message: string): string;
}

/** All the failures with the same title, which a report shows as one problem. */
export type FailureGroup = [CampaignFailure, ...CampaignFailure[]];

/**
 * Groups failures by title. Those that users would notice, such as data loss, come first, then other failed checks,
 * then built-in rules by severity. Ties are ordered by their first seed.
 */
export function failuresByTitle({ failures }: CampaignResult): FailureGroup[] {
  const groups = Map.groupBy(failures, ({ title }) => title) as Map<string, FailureGroup>;
  const placeOf = ([{ property, title, severity, failure }]: FailureGroup): number => {
    if (failure?.violation.harm !== undefined) return 0;
    const isBuiltInRule = property !== title;
    return isBuiltInRule ? 2 + rankOf(severity) : 1;
  };
  return [...groups.values()].sort((left, right) => placeOf(left) - placeOf(right));
}

/** Returns the command that reruns a failure, preferably from its smallest file. */
export function reproduceLine(
  terminal: Terminal,
  { result, files, smallFiles, options }: CampaignReport,
  failure: CampaignFailure,
): string {
  const file = smallFiles.get(keyOfFailure(failure)) ?? files.get(keyOfFailure(failure));
  return file === undefined
    ? failingSeedLine(terminal, result.scenario, failure.seed, failure.options ?? options)
    : replayLine(terminal, file);
}

/** Returns the command for the fault-free run, if that run alone reveals an untested part of the scenario. */
export function gapsLine(terminal: Terminal, { result, options }: CampaignReport): string | undefined {
  // Only gaps in the fault-free run come with the nodes' output.
  const isOfFirstRun = result.endedBy === 'first-run' || result.gaps.some(({ output }) => output !== undefined);
  return isOfFirstRun ? runLine(terminal, result.scenario, NO_FAULTS, options) : undefined;
}
