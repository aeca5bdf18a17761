/** Runs a simulation test's campaign and turns its verdict into a test result. */
import { PLAIN } from '@barksim/debugger';
import { isNamedSeed, SEED_LIMIT_MILLIS, verdictOf, type CampaignResult, type CampaignVerdict } from '@barksim/fuzzer';
import {
  callFromEventLoop,
  counted,
  didYouMean,
  NO_FAULTS,
  replayOptions,
  runSeed,
  type Failure,
  type RunOptions,
} from '@barksim/sim-core';
import { failuresByTitle } from '../output/campaign-report.ts';
import { checkCodeCoverage, describeCodeCoverage, saveCodeCoverage } from '../output/code-coverage.ts';
import { describeDivergence } from '../output/divergence-text.ts';
import { describeRemarks, describeUnknownSteps, findUnseen } from '../output/remarks-text.ts';
import { describeOtherViolations } from '../output/run-text.ts';
import {
  describeFirstRun,
  describeGaps,
  describeMissingRoutes,
  describeIncomplete,
  describeMissingTrials,
  describeRefusals,
  describeSerialRuns,
} from '../output/tested-text.ts';
import { runCampaignWithoutStories } from '../runs/runs.ts';
import { describeFailingSeed, TEXT_WIDTH } from './failing-seed.ts';
import { chooseSeeds, runOptions, type SeedChoice, type SimulationTest } from './options.ts';
import { explainUsage, SimulationError } from './simulation-error.ts';

/** Maximum number of inconclusive seeds to list in an error message. */
const SHOWN_UNDECIDED = 5;

const OUTPUT = { style: PLAIN, width: TEXT_WIDTH };

interface FinishedTest extends SimulationTest {
  readonly choice: SeedChoice;
  readonly run: RunOptions;
  readonly result: CampaignResult;
}

/** Runs the seeds, stopping at the first one that fails. Rejects with SimulationError unless the test passes. */
export async function checkSeeds(test: SimulationTest): Promise<void> {
  const { scenario, options } = test;
  const choice = explainUsage(() => chooseSeeds(options));
  const run = explainUsage(() => runOptions(scenario, options));
  const { codeCoverage = false } = options;
  if (codeCoverage) explainUsage(() => checkCodeCoverage('codeCoverage', scenario));
  const result = await runCampaignWithoutStories({
    scenario,
    seeds: choice.seeds,
    namedSeeds: choice.namedSeeds,
    run,
    timeBudgetMillis: choice.timeMillis,
    seedLimitMillis: options.seedLimitMillis ?? SEED_LIMIT_MILLIS,
    bail: options.violates ?? true,
    codeCoverage,
    returnsBroken: true,
    // BARKSIM_SEED reruns one failure. Treat it as a shard, so that it passes once fixed despite its low coverage.
    isShard: choice.variable === 'BARKSIM_SEED',
  });
  const saved = explainUsage(() => result.codeCoverage && saveCodeCoverage(scenario.name, result.codeCoverage));
  if (saved !== undefined) process.stderr.write(`${describeCodeCoverage({ style: PLAIN }, saved, true)}\n`);
  await CONCLUSIONS[verdictOf(result)]({ ...test, choice, run, result });
}

/** A handler for each verdict, which throws unless the test's options allow that verdict. */
const CONCLUSIONS: Readonly<Record<CampaignVerdict, (test: FinishedTest) => Promise<void> | void>> = {
  interrupted({ scenario }) {
    throw new SimulationError(`${scenario.name} was interrupted`);
  },
  nondeterministic({ result, howToRepeat }) {
    const { seed, divergence } = result.nondeterministic[0]!;
    const text = describeDivergence({ errorStyle: PLAIN, width: TEXT_WIDTH }, divergence);
    throw new SimulationError(`${text}\n\nReplay: ${howToRepeat(seed)}`);
  },
  async broken(test) {
    const { seed, message, needsStrict = false, isUsageError = false } = test.result.broken!;
    // Every campaign starts with the fault-free run, so there is no need to mention the seed.
    if (isUsageError && seed === NO_FAULTS) throw new SimulationError(message);
    const cause = isUsageError ? undefined : await exceptionOf(test, seed, { ...test.run, strict: needsStrict });
    throw new SimulationError(
      `${test.scenario.name} cannot run seed ${seed}: ${message}\n\nReplay: ${test.howToRepeat(seed)}`,
      cause,
    );
  },
  async violation(test) {
    const { result, options, choice } = test;
    if (result.failures.some(({ property, title }) => property === options.violates || title === options.violates))
      return;
    const [failure, ...others] = failuresByTitle(result).map(([first]) => first.failure) as [Failure, ...Failure[]];
    const cause = await exceptionOf(test, failure.seed, replayOptions(failure));
    const showsProgress = result.endedBy === 'bail' && !isNamedSeed(failure.seed);
    const progress = showsProgress ? describeProgress(result.seedsRun - 1, choice.seeds.count) : '';
    const how =
      result.endedBy === 'first-run' ? describeFirstRun(result) : `fails with seed ${failure.seed}${progress}`;
    const refusals = describeRefusals(result.coverage);
    const also = describeOtherViolations(
      OUTPUT,
      others.map(({ violation }) => violation),
    );
    throw new SimulationError(
      [await describeFailingSeed(test, failure, how), ...also, ...refusals].join('\n\n'),
      cause,
    );
  },
  timeout({ scenario, result, howToRepeat }) {
    const { seed, message } = result.broken!;
    throw new SimulationError(
      `${scenario.name} did not finish with seed ${seed}: ${message}\n\nReplay: ${howToRepeat(seed)}`,
    );
  },
  untested({ result, howToRepeat }) {
    const gaps = [describeGaps(OUTPUT, result.gaps), ...describeRefusals(result.coverage)].join('\n\n');
    if (result.endedBy === 'first-run')
      throw new SimulationError(
        `${result.scenario} ${describeFirstRun(result)}\n\n${gaps}\n\nReplay: ${howToRepeat(NO_FAULTS)}`,
      );
    const seeds = counted(result.seedsRun, 'seed');
    throw new SimulationError(
      `${result.scenario} ran ${seeds} without a violation, but left parts of the scenario untested\n\n${gaps}`,
    );
  },
  incomplete({ result }) {
    const verdict = describeIncomplete(result) + describeMissingTrials(result);
    throw new SimulationError(`${result.scenario} is ${verdict}\n\n${describeGaps(OUTPUT, result.gaps)}`);
  },
  inconclusive(test) {
    if (test.options.allowsUndecided !== true) throw new SimulationError(describeUndecided(test.result));
    checkExpectations(test);
  },
  pass: checkExpectations,
};

/** Says how many seeds passed before the failure. `count` is undefined if the campaign only has a time limit. */
function describeProgress(passed: number, count: number | undefined): string {
  // The run without faults may fail before any seed has run.
  if (count === 1 || passed < 0) return '';
  const all = count === undefined ? '' : ` of ${count}`;
  return passed === 0 ? `, the first${all}` : `, after ${passed}${all} seeds passed`;
}

/** Reruns a seed to get the exception it throws, because campaign results don't include stack traces. */
function exceptionOf({ scenario }: SimulationTest, seed: string, options: RunOptions): Promise<unknown> {
  return callFromEventLoop(() => runSeed(scenario, seed, options).exception).catch((error: unknown) => error);
}

function checkExpectations({ scenario, options, choice, result }: FinishedTest): void {
  const { violates, mustCover = [] } = options;
  const { variable, expectedCount } = choice;
  const isCutShort = result.seedsRun < expectedCount;
  const ran = isCutShort
    ? `${result.scenario} ran only ${result.seedsRun} of ${expectedCount} seeds (${variable} is set)`
    : `${result.scenario} ran ${counted(result.seedsRun, 'seed')}`;
  if (violates !== undefined)
    throw new SimulationError(`${ran} without a violation of ${violates}; expected at least one`);
  const reached = Object.keys(result.coverage);
  const missing = mustCover.filter((name) => !reached.includes(name));
  // BARKSIM_SEED reruns one failure, and should pass as soon as the bug is fixed.
  if (missing.length > 0 && variable !== 'BARKSIM_SEED') {
    const names = missing.map((name) => `\n  ${name}${didYouMean(name, reached)}`);
    throw new SimulationError(`${ran}, but none reached these mustCover entries:${names.join('')}`);
  }
  const notes = [
    ...[describeSerialRuns(OUTPUT, result.tested)].filter((text) => text !== ''),
    ...describeRefusals(result.coverage),
    ...describeMissingRoutes(result.tested, scenario.disabledRules),
    ...describeUnknownSteps(OUTPUT, result.tested),
    ...describeRemarks(OUTPUT, result.remarks, findUnseen(scenario, result)),
  ];
  if (!isCutShort && missing.length + notes.length === 0) return;
  const unchecked = missing.length === 0 ? '' : '; mustCover was not checked';
  const summary = `barksim: ${ran}${describeMissingTrials(result)}${unchecked}`;
  process.stderr.write(`${[summary, ...notes].join('\n')}\n`);
}

function describeUndecided({ scenario, seedsRun, undecided }: CampaignResult): string {
  const more = undecided.length - SHOWN_UNDECIDED;
  const seeds = counted(seedsRun, 'seed');
  return [
    `${scenario} ran ${seeds} without a violation, but the checks were inconclusive for ${undecided.length} of them:`,
    ...undecided.slice(0, SHOWN_UNDECIDED).map(({ seed, reasons }) => `  seed ${seed}: ${reasons.join('; ')}`),
    ...(more > 0 ? [`  and ${more} more`] : []),
    'Set the allowsUndecided option to accept them.',
  ].join('\n');
}
