/** Reporter options and campaign exit statuses, shared by `fuzz` and `merge`. */
import path from 'node:path';
import type { InferredOptionTypes } from 'yargs';
import {
  makeDirectory,
  verdictOf,
  writeAtomically,
  type CampaignResult,
  type CampaignVerdict,
  type SeedOptions,
} from '@barksim/fuzzer';
import { unknownName, UsageError } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';
import { maskPrivateValues } from '@barksim/wire';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import type { CampaignReport, CampaignReporter } from '../../output/campaign-report.ts';
import { saveCodeCoverage } from '../../output/code-coverage.ts';
import { describeDivergence } from '../../output/divergence-text.ts';
import { accessOrRefuse, checkWritable, writeOrWarn } from '../../output/out-directory.ts';
import { findUnseen } from '../../output/remarks-text.ts';
import { print, printError, type Terminal } from '../../output/terminal.ts';
import { bugOf } from '../../project/catalog.ts';
import { DETAILS_OPTION, JSON_OPTION } from '../shared-options.ts';
import { githubReporter } from './campaign-github.ts';
import { jsonReporter } from './campaign-json.ts';
import { junitReporter } from './campaign-junit.ts';
import { textReporter } from './campaign-text.ts';

const REPORTERS: Readonly<Record<string, CampaignReporter>> = {
  text: textReporter,
  json: jsonReporter,
  junit: junitReporter,
  github: githubReporter,
};

const REPORTER_NAMES = Object.keys(REPORTERS);

export const REPORT_OPTIONS = {
  reporter: {
    type: 'string',
    array: true,
    nargs: 1,
    describe: `Add a reporter: ${REPORTER_NAMES.join(', ')} (repeatable). Use json=FILE or junit=FILE to write a file`,
    defaultDescription: 'text',
  },
  details: DETAILS_OPTION,
  json: JSON_OPTION,
} as const;

/** A reporter and the file it writes to. If `file` is undefined, the report is printed. */
interface Destination {
  readonly name: string;
  readonly reporter: CampaignReporter;
  readonly file: string | undefined;
}

export class CampaignReports {
  readonly #terminal: Terminal;
  readonly #destinations: readonly Destination[];
  readonly #showsDetails: boolean;

  /** Adds the text reporter unless JSON or XML goes to standard output. Throws UsageError if an option is invalid. */
  constructor(terminal: Terminal, args: InferredOptionTypes<typeof REPORT_OPTIONS>) {
    this.#terminal = terminal;
    this.#showsDetails = args.details === true;
    const names = new Set([...(args.reporter ?? []), ...(args.json === true ? ['json'] : [])]);
    const destinations = [...names].map(parseDestination);
    const printed = destinations.filter(({ file }) => file === undefined);
    const document = printed.find(({ reporter }) => reporter.isDocument);
    if (document !== undefined && printed.length > 1) {
      const { name } = document;
      throw new UsageError(
        `--reporter ${name} cannot share standard output with another report: ` +
          `write it to a file with --reporter ${name}=FILE`,
      );
    }
    const needsText = document === undefined && !printed.some(({ name }) => name === 'text');
    this.#destinations = [...(needsText ? [parseDestination('text')] : []), ...destinations];
  }

  /** Writes all reports and returns the campaign's exit status. */
  report(
    scenario: Scenario,
    campaign: Omit<CampaignReport, 'bug' | 'uncovered' | 'waivers' | 'unseen' | 'codeCoverage' | 'showsDetails'>,
  ): ExitStatus {
    const { result, options } = campaign;
    const report: CampaignReport = {
      ...campaign,
      bug: bugOf(scenario, options.bug),
      uncovered: uncoveredNames(scenario, options, result),
      waivers: scenario.disabledRules ?? [],
      unseen: findUnseen(scenario, result),
      codeCoverage: result.codeCoverage && saveCodeCoverage(scenario.name, result.codeCoverage),
      showsDetails: this.#showsDetails,
    };
    // Print nondeterminism first, since it may have caused the violations. With --verify, the report includes it.
    const [first] = result.nondeterministic;
    if (first !== undefined && first.dependence === undefined)
      printError(this.#terminal, describeDivergence(this.#terminal, first.divergence));
    const isWritten = this.#publish((reporter) => reporter.report(report, this.#terminal));
    return isWritten ? exitStatus(report) : EXIT.harness;
  }

  /** Reports that the campaign could not run. */
  reportError(scenario: string, message: string): void {
    this.#publish((reporter) => reporter.reportError?.(scenario, message) ?? '');
  }

  /** Prints or saves each reporter's output. Returns false if a file could not be written. */
  #publish(textOf: (reporter: CampaignReporter) => string): boolean {
    let isWritten = true;
    for (const { reporter, file } of this.#destinations) {
      const text = textOf(reporter);
      if (file === undefined) {
        if (text !== '') print(this.#terminal, text);
        continue;
      }
      const write = (): void => writeAtomically(file, `${maskPrivateValues(text)}\n`);
      if (!writeOrWarn(this.#terminal, `the report ${file}`, write)) isWritten = false;
    }
    return isWritten;
  }
}

function parseDestination(typed: string): Destination {
  const [, name, , file] = /^([^=]*)(=(.*))?$/s.exec(typed) as unknown as [string, string, string?, string?];
  const reporter = Object.hasOwn(REPORTERS, name) ? REPORTERS[name] : undefined;
  if (reporter === undefined) throw unknownName('reporter', name, REPORTER_NAMES);
  if (file === undefined) return { name, reporter, file };
  if (file === '') throw new UsageError(`invalid --reporter ${typed}: expected a file after =`);
  if (!reporter.isDocument) throw new UsageError(`--reporter ${name} cannot be written to a file: omit =${file}`);
  // Check the file now, so that fuzzing can't end in a write error.
  accessOrRefuse(`--reporter: cannot write ${file}`, () => makeDirectory(path.dirname(file)));
  checkWritable('--reporter', file);
  return { name, reporter, file };
}

/** Returns the expected coverage that wasn't reached. Empty with `--bug`, because failing runs end early. */
function uncoveredNames(scenario: Scenario, { bug }: SeedOptions, { coverage }: CampaignResult): string[] {
  if (bug !== undefined) return [];
  return scenario.expectedCoverage.filter((name) => (coverage[name] ?? coverage[`fault/${name}`] ?? 0) === 0);
}

const STATUS: Readonly<Record<CampaignVerdict, ExitStatus>> = {
  interrupted: EXIT.interrupted,
  nondeterministic: EXIT.harness,
  broken: EXIT.harness,
  violation: EXIT.violation,
  timeout: EXIT.inconclusive,
  untested: EXIT.inconclusive,
  incomplete: EXIT.inconclusive,
  inconclusive: EXIT.inconclusive,
  pass: EXIT.pass,
};

function exitStatus({ result, saved }: CampaignReport): ExitStatus {
  const status = STATUS[verdictOf(result)];
  if (status === EXIT.inconclusive && result.missing !== undefined) return EXIT.usage;
  const isUnfixed = saved.some(({ failure }) => failure !== undefined);
  return isUnfixed && (status === EXIT.pass || status === EXIT.inconclusive) ? EXIT.violation : status;
}
