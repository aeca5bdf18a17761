/** The result of a campaign, and the interface of the formats that report it. */
import { keyOfFailure, type CampaignFailure, type CampaignResult, type SeedOptions } from '@barksim/fuzzer';
import { NO_FAULTS, rankOf, type Commit, type DisabledRule, type Failure, type PlantedBug } from '@barksim/sim-core';
import type { CodeCoverageReport } from './code-coverage.ts';
import { failingSeedLine, replayLine, runLine } from './command-lines.ts';
import type { Terminal } from './terminal.ts';

/** A saved failure that ran before the campaign. */
export interface SavedFailure {
  /** The file in the project. */
  readonly savedFile: string;
  /** The file to replay. It is a new one if only a similar run fails. */
  readonly file: string;
  /** Undefined if the failure does not occur any more. */
  readonly failure: Failure | undefined;
}

/** The search for harm after a broken rule. */
export interface HarmReport {
  readonly rule: string;
  /** The seed that has broken it. */
  readonly seed: string;
  readonly runs: number;
  readonly found: ExplainedFailure | undefined;
  /** Why the search has ended early. */
  readonly problem?: string | undefined;
}

export interface ExplainedFailure {
  /** Shrunk, if there is a `smallFile`. */
  readonly failure: Failure;
  readonly file: string | undefined;
  readonly smallFile: string | undefined;
}

export interface CampaignReport {
  readonly result: CampaignResult;
  readonly saved: readonly SavedFailure[];
  /** Failure files by `keyOfFailure`. */
  readonly files: ReadonlyMap<string, string>;
  /** Files of the failures that were shrunk, by the same key. */
  readonly smallFiles: ReadonlyMap<string, string>;
  /** Undefined if there was no search. */
  readonly harm?: HarmReport | undefined;
  /** That of the code which has run. */
  readonly commit: Commit | undefined;
  readonly options: SeedOptions;
  readonly bug: PlantedBug | undefined;
  readonly workers: number;
  /** Coverage that the scenario expects and the campaign did not reach. */
  readonly uncovered: readonly string[];
  /** The entries of `rules.disable`. */
  readonly waivers: readonly DisabledRule[];
  /** The titles that the scenario accepts, and that no seed had. */
  readonly unseen: readonly string[];
  /** Undefined without `--coverage`. */
  readonly codeCoverage: CodeCoverageReport | undefined;
  /** Whether the text has the tables of nodes, checks, faults and coverage. */
  readonly showsDetails: boolean;
}

/** An output format of `barksim fuzz` and `barksim merge`. To add one, write a reporter and list it in `REPORTERS`. */
export interface CampaignReporter {
  /** Whether the report is a document, such as XML. It can be written to a file, and cannot be mixed with others. */
  readonly isDocument: boolean;
  /** Returns the report, or an empty string if there is nothing to print. */
  report(report: CampaignReport, terminal: Terminal): string;
  /** Reports that the campaign could not run. Without this method, only the message on standard error is printed. */
  reportError?(scenario: string, message: string): string;
}

/** The seeds that have one finding. */
export type FailureGroup = [CampaignFailure, ...CampaignFailure[]];

/** Returns the failures by title: harm, then other checks, then built-in rules by severity. Each by their first seeds. */
export function failuresByTitle({ failures }: CampaignResult): FailureGroup[] {
  const groups = new Map<string, FailureGroup>();
  for (const failure of failures) {
    const group = groups.get(failure.title);
    if (group === undefined) groups.set(failure.title, [failure]);
    else group.push(failure);
  }
  const placeOf = ([{ property, title, severity, failure }]: FailureGroup): number =>
    failure?.violation.harm === undefined ? (property === title ? 1 : 2 + rankOf(severity)) : 0;
  return [...groups.values()].sort((left, right) => placeOf(left) - placeOf(right));
}

/** Returns the command that runs a failure again: from its smallest file, if there is one. */
export function reproduceLine(
  terminal: Terminal,
  { result, files, smallFiles, options }: CampaignReport,
  failure: CampaignFailure,
): string {
  const file = smallFiles.get(keyOfFailure(failure)) ?? files.get(keyOfFailure(failure));
  return file === undefined
    ? failingSeedLine(terminal, result.scenario, failure.seed, options)
    : replayLine(terminal, file);
}

/** Returns the command that shows the gaps again, if they are those of a single run. */
export function gapsLine(terminal: Terminal, { result, options }: CampaignReport): string | undefined {
  const isOfFirstRun = result.endedBy === 'first-run' || result.gaps.some(({ isIsolated }) => isIsolated);
  return isOfFirstRun ? runLine(terminal, result.scenario, NO_FAULTS, options) : undefined;
}
