/** The options of a simulation test, and the environment variables that change its seeds. */
import { inspect } from 'node:util';
import { firstSeeds, type SeedOptions, type SeedSequence } from '@barksim/fuzzer';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { isScenario, UsageError } from '@barksim/project';
import { NO_FAULTS, type Scenario } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { asMillis, asSeeds, parseValue } from '../input/option-values.ts';
import { findBug, requireHarms } from '../project/catalog.ts';

/** Options of `simTest` and `assertHolds`. */
export interface SimulationOptions {
  /** Number of seeds, starting at 0. Default: 100. */
  readonly seeds?: number;
  /** Coverage that the seeds must reach: fault kinds such as `fault/crash`, and `sometimes` names. */
  readonly mustCover?: readonly string[];
  /**
   * Writes the code coverage of processes to `coverage/barksim`, and prints the error handlers that no seed reached.
   */
  readonly codeCoverage?: boolean;
  /**
   * Expects that a seed violates this property, or has a finding with this title. For tests that show that a planted
   * bug is found.
   */
  readonly violates?: string;
  /** Accepts checks that gave up without a result. By default, they fail the test. */
  readonly allowsUndecided?: boolean;
  /**
   * Whether to find a smaller run that fails like the failing seed. Default: true, which takes some seconds.
   * `maxEvents` limits the number of events of all runs that are tried.
   */
  readonly shrink?: boolean | { readonly maxEvents: number };
  /**
   * Directory for failure files. The shrunk failures in it run before the seeds. Default: `failures` of
   * `barksim.config.ts`, or `sim/failures`.
   */
  readonly failures?: string;
  /** Processor time for one run, with its real servers. Default: one minute. */
  readonly seedLimitMillis?: number;
  /** Plants this known bug of the scenario. */
  readonly bug?: string;
  /** End of each run, in virtual time. Default: set by the scenario. */
  readonly untilMicros?: number;
  /** Adds a liveness phase to each run. */
  readonly liveness?: boolean;
  /** Goes on after a broken rule, and fails only for harm, such as lost data. */
  readonly onlyHarm?: boolean;
}

/** A test of a scenario, in any test runner. */
export interface SimulationTest {
  readonly scenario: Scenario;
  readonly options: SimulationOptions & { readonly failures: string };
  /** Tells the user how to run this test again with one seed. */
  readonly howToRepeat: (seed: string) => string;
  /** Tells the user how to look at a failure file. Default: the command that debugs it. */
  readonly howToOpen?: (file: string) => string;
  /** Whether the test starts with the failures that it has found earlier. Default: true. */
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

/** Checks the arguments of a test, and adds the default directory. Throws UsageError if one is invalid. */
export function checkArguments(scenario: unknown, options: unknown, failures: string): SimulationTest['options'] {
  if (!isScenario(scenario)) {
    const found = inspect(scenario, { depth: 0, breakLength: Infinity });
    throw new UsageError(`the scenario is ${found}; expected a scenario, such as the result of defineScenario()`);
  }
  if (!((scenario as unknown) instanceof Object))
    throw new UsageError(
      `${scenario.name} was created in another context of node:vm: pass the path of its file instead`,
    );
  const problem = s.findProblem(options, OPTIONS, { owner: 'the test' });
  if (problem !== undefined) throw new UsageError(problem);
  // A test imports its scenario itself.
  declareEnvFiles(process.cwd());
  const checked = options as SimulationOptions;
  if (checked.violates !== undefined && checked.mustCover !== undefined)
    throw new UsageError('violates ends a test at the first violation, before mustCover is checked: write two tests');
  return { ...checked, failures: checked.failures ?? failures };
}

const DEFAULT_SEEDS = 100;

export interface SeedChoice {
  readonly seeds: SeedSequence;
  /** By default, the campaign chooses the trials. */
  readonly namedSeeds?: readonly string[];
  /** Starts no new seeds after this wall-clock time. The first seed always runs. */
  readonly timeMillis: number;
  /** Number of seeds that the test asks for. */
  readonly expectedCount: number;
  /** The environment variable that chooses the seeds instead. */
  readonly variable: 'BARKSIM_SEED' | 'BARKSIM_SEEDS' | 'BARKSIM_TIME' | undefined;
}

/** Throws UsageError if an environment variable is invalid. */
export function chooseSeeds({ seeds: expectedCount = DEFAULT_SEEDS }: SimulationOptions): SeedChoice {
  // An empty variable counts as missing, because CI systems define variables without a value.
  const { BARKSIM_SEED: seed = '', BARKSIM_SEEDS: seeds = '', BARKSIM_TIME: time = '' } = process.env;
  const limits = { timeMillis: time === '' ? Infinity : parseValue('BARKSIM_TIME', time, asMillis), expectedCount };
  if (seed !== '') {
    if (seeds !== '') throw new UsageError('BARKSIM_SEED and BARKSIM_SEEDS are both set; unset one of them');
    const single = { ...limits, seeds: firstSeeds(1), namedSeeds: [], variable: 'BARKSIM_SEED' } as const;
    // Every campaign starts with this seed.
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

/** Throws UsageError if the scenario does not have the planted bug. */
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
