/** Simulation test options, and the environment variables that override a test's seeds. */
import { inspect } from 'node:util';
import { firstSeeds, type SeedOptions, type SeedSequence } from '@barksim/fuzzer';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { isScenario, UsageError } from '@barksim/project';
import { NO_FAULTS, type Scenario } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { asMillis, asSeeds, parseValue } from '../input/option-values.ts';
import { findBug, requireHarms } from '../project/catalog.ts';

/** Options for `simTest` and `assertHolds`. */
export interface SimulationOptions {
  /** Number of seeds, starting at 0. Default: 100. */
  readonly seeds?: number;
  /** Coverage that at least one seed must reach, such as `fault/crash` or a name passed to `sometimes`. */
  readonly mustCover?: readonly string[];
  /** Writes code coverage for Node.js processes to `coverage/barksim`, and lists error handlers that never ran. */
  readonly codeCoverage?: boolean;
  /**
   * Expects some seed to violate this property or produce a finding with this title. Use it to show that your checks
   * catch a known bug.
   */
  readonly violates?: string;
  /** Accepts checks that gave up without a result. By default, they fail the test. */
  readonly allowsUndecided?: boolean;
  /**
   * Whether to search for a smaller run with the same failure, which takes a few seconds. `maxEvents` limits the total
   * number of events across all attempts. Default: true.
   */
  readonly shrink?: boolean | { readonly maxEvents: number };
  /**
   * Directory for failure files. Any shrunk failures in it are replayed before the seeds run. Default: the `failures`
   * setting in `barksim.config.ts`, or `sim/failures`.
   */
  readonly failures?: string;
  /** Processor time limit for one run, including its real servers. Default: one minute. */
  readonly seedLimitMillis?: number;
  /** Turns on one of the scenario's known bugs. */
  readonly bug?: string;
  /** The virtual time at which each run ends. Default: set by the scenario. */
  readonly untilMicros?: number;
  /** Adds a second phase to each run, in which some nodes stay healthy and must make progress. */
  readonly liveness?: boolean;
  /** Fails only on violations that users would notice, such as lost data, and ignores internal invariants. */
  readonly onlyHarm?: boolean;
}

/** A simulation test, independent of the test runner. */
export interface SimulationTest {
  readonly scenario: Scenario;
  readonly options: SimulationOptions & { readonly failures: string };
  /** Tells the user how to run this test again with one seed. */
  readonly howToRepeat: (seed: string) => string;
  /** Tells the user how to look at a failure file. Default: the command that debugs it. */
  readonly howToOpen?: (file: string) => string;
  /** Whether the test starts by replaying the failures it found earlier. Default: true. */
  readonly replaysFailures?: boolean;
}

const OPTIONS = s.object<SimulationOptions>({
  seeds: s.integer(1),
  mustCover: s.listOf(s.nonBlank('a name'), "a list of names, such as ['fault/crash']"),
  codeCoverage: s.trueOrFalse,
  violates: s.nonBlank('the name of a property'),
  allowsUndecided: s.trueOrFalse,
  shrink: s.either([s.trueOrFalse, s.fields({ maxEvents: s.integer(1) })], 'true, false or { maxEvents: 100_000 }'),
  failures: s.nonBlank("a directory such as 'sim/failures'"),
  seedLimitMillis: s.integer(1),
  bug: s.nonBlank("the name of one of the scenario's known bugs"),
  untilMicros: s.integer(1),
  liveness: s.trueOrFalse,
  onlyHarm: s.trueOrFalse,
});

/** Validates a test's arguments and fills in the default failures directory. Throws UsageError on invalid input. */
export function checkArguments(scenario: unknown, options: unknown, failures: string): SimulationTest['options'] {
  if (!isScenario(scenario)) {
    const found = inspect(scenario, { depth: 0, breakLength: Infinity });
    throw new UsageError(`the scenario is ${found}; expected a scenario, such as the result of defineScenario()`);
  }
  if (!((scenario as unknown) instanceof Object))
    throw new UsageError(
      `${scenario.name} was created in a different node:vm context: pass the path to its file instead`,
    );
  const problem = s.findProblem(options, OPTIONS, { owner: 'the test' });
  if (problem !== undefined) throw new UsageError(problem);
  // The scenario loader normally does this, but a test imports its scenario directly.
  declareEnvFiles(process.cwd());
  const checked = options as SimulationOptions;
  if (checked.violates !== undefined && checked.mustCover !== undefined)
    throw new UsageError(
      '`violates` ends a test at the first violation, before `mustCover` is checked: write two tests',
    );
  return { ...checked, failures: checked.failures ?? failures };
}

const DEFAULT_SEEDS = 100;

export interface SeedChoice {
  readonly seeds: SeedSequence;
  /** The names of the `serialRuns` test cases to run, such as `trial-3`. By default, the campaign chooses them. */
  readonly namedSeeds?: readonly string[];
  /** Wall-clock time after which no new seeds start. The first seed always runs. */
  readonly timeMillis: number;
  /** Number of seeds that the test asks for. */
  readonly expectedCount: number;
  /** The environment variable that overrode the test's seeds, if any. */
  readonly variable: 'BARKSIM_SEED' | 'BARKSIM_SEEDS' | 'BARKSIM_TIME' | undefined;
}

/** Picks the seeds from the options and environment variables. Throws UsageError if a variable is invalid. */
export function chooseSeeds({ seeds: expectedCount = DEFAULT_SEEDS }: SimulationOptions): SeedChoice {
  // Treat an empty variable as unset, because CI systems often define variables without a value.
  const { BARKSIM_SEED: seed = '', BARKSIM_SEEDS: seeds = '', BARKSIM_TIME: time = '' } = process.env;
  const limits = { timeMillis: time === '' ? Infinity : parseValue('BARKSIM_TIME', time, asMillis), expectedCount };
  if (seed !== '') {
    if (seeds !== '') throw new UsageError('BARKSIM_SEED and BARKSIM_SEEDS are both set; unset one of them');
    const single = { ...limits, seeds: firstSeeds(1), namedSeeds: [], variable: 'BARKSIM_SEED' } as const;
    // Every campaign starts with the fault-free run, so it doesn't have to be requested.
    if (seed === NO_FAULTS) return single;
    if (/^trial-\d+$/.test(seed)) return { ...single, namedSeeds: [seed] };
    if (!/^(0|[1-9]\d*)$/.test(seed))
      throw new UsageError(`invalid BARKSIM_SEED ${JSON.stringify(seed)}: expected a seed such as 17`);
    return { ...single, seeds: { first: BigInt(seed), count: 1 } };
  }
  if (seeds !== '') return { ...limits, seeds: parseValue('BARKSIM_SEEDS', seeds, asSeeds), variable: 'BARKSIM_SEEDS' };
  if (time !== '') return { ...limits, seeds: firstSeeds(undefined), variable: 'BARKSIM_TIME' };
  return { ...limits, seeds: firstSeeds(expectedCount), variable: undefined };
}

/** Converts test options to run options. Throws UsageError if the scenario doesn't have the requested bug. */
export function runOptions(
  scenario: Scenario,
  { untilMicros, liveness, onlyHarm, bug }: SimulationOptions,
): SeedOptions {
  return {
    ...(untilMicros === undefined ? {} : { untilMicros }),
    ...(liveness === undefined ? {} : { liveness }),
    ...(onlyHarm === true && { onlyHarm: requireHarms(scenario, 'onlyHarm') }),
    ...(bug === undefined ? {} : { bug: findBug(scenario, bug) }),
  };
}
