/** The options that services add to `defineScenario`: `setup`, `workload`, `finalCheck`, `test` and `serialRuns`. */
import { types } from 'node:util';
import type { Duration } from '@barksim/authoring';
import {
  checkAddedOptions,
  DURATION,
  toMicros,
  type CheckList,
  type Cluster,
  type ExtendedScenario,
} from '@barksim/authoring/internal';
import { ContractError, listCallers, type CheckResult, type Micros, type RandomStream } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';

declare global {
  namespace Barksim {
    interface ScenarioOptions<Settings> extends WorkloadOptions<Settings> {}
  }
}

/** The further options of `defineScenario` for a scenario with a `nodeProcess`. */
export interface WorkloadOptions<Settings = any> extends TestFunctions<Settings> {
  /** The size of the `workload`, and the environment of the process `test`, which runs it. */
  readonly test?: TestOptions;
  /**
   * Finds wrong data without a written check. Two requests of the `workload` at once, or one with a fault, must leave
   * the data of some run of them one after another. `ignore` names tables and columns, such as `jobs.attempts`.
   * Default: false.
   */
  readonly serialRuns?: boolean | { readonly ignore?: readonly string[] };
}

/**
 * The functions of a test. They run in the simulated process `test`, which evaluates the `*.sim.*` module of the
 * scenario again in each run. They share the variables of that module with each other, but not with the code outside of
 * the simulation.
 */
export interface TestFunctions<Settings = any> {
  /** Runs once the servers listen, before any fault. It must succeed. */
  readonly setup?: (context: TestContext<Settings>) => unknown;
  /**
   * The steps of the clients, by name. The seed decides which steps run, when, and for which client. A step that throws
   * is a violation, unless the error is a network error of `fetch` or comes from `attempt`. So is a step that never
   * ends.
   */
  readonly workload?: Readonly<Record<string, Step<Settings>>>;
  /**
   * Runs when faults and workload are over. If it throws, returns false or hangs, it is tried again for
   * `recoversWithin`.
   */
  readonly finalCheck?: (context: TestContext<Settings>) => CheckResult | object | void;
}

/** The option `test`: the size of the `workload`, and the environment of the process that runs it. */
export interface TestOptions {
  /** The maximum number of concurrent clients. With 1, steps never overlap, unless one hangs. Default: 3. */
  readonly clients?: number;
  /** The maximum number of steps in a run. A run has at least half as many. Default: 30. */
  readonly steps?: number;
  /** The longest pause between two steps. Default: 1 s; in some runs longer, to outlast the timeouts of the system. */
  readonly pause?: Duration;
  /**
   * The environment variables of `setup`, `workload` and `finalCheck`, such as `{ BUG: process.env.BUG }`. Their module
   * sees no others inside the simulation.
   */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** A step of a workload. Its result is awaited, and then ignored. */
export type Step<Settings = any> = (context: StepContext<Settings>) => unknown;

/**
 * Makes a call that a fault may cause to fail, and returns its result. A rejection is passed on. If it ends a step, the
 * outcome of the step is unknown, which is not a violation. Keep assertions outside of `call`.
 */
export type Attempt = <Result>(call: () => Result) => Promise<Awaited<Result>>;

/** The argument of `setup` and `finalCheck`. */
export interface TestContext<Settings = any> {
  /** The result of the option `settings`. */
  readonly settings: Settings;
  /** Wraps a call of any client other than `fetch`, such as `attempt(() => redis.get(id))`. */
  readonly attempt: Attempt;
}

/** The argument of a step. It stays the same when the shrinker removes other steps. */
export interface StepContext<Settings = any> extends TestContext<Settings> {
  /** Unique in the run, such as `id7`. If a violation names it, its story tells the step. */
  readonly id: string;
  /** The random numbers of this call. `pick` of an empty list skips the step. */
  readonly random: RandomStream;
  /** The client that runs the step, counted from 1. A client runs one step at a time. */
  readonly client: number;
}

/** The checked options. They let the test process find the functions again. */
export interface TestDefinition {
  readonly scenario: string;
  readonly functions: TestFunctions;
  readonly maxClients: number;
  readonly maxSteps: number;
  /** Undefined for the default. */
  readonly maxPauseMicros: Micros | undefined;
  /** Undefined if the option is off. */
  readonly serialRuns: { readonly ignore: readonly string[] } | undefined;
  /** The option `test.env`. */
  readonly env: Readonly<Record<string, string>>;
  /** The modules on the stack of the call of `defineScenario`, innermost first. */
  readonly callers: readonly string[];
  /** Returns the file and line of that call. */
  readonly locate: () => string | undefined;
}

/** A scenario with processes. */
export interface ServiceScenario extends ExtendedScenario {
  /** Undefined without `setup`, `workload` and `finalCheck`. */
  readonly test: TestDefinition | undefined;
}

/** A port that accepts connections, and the path at which it answers with a status below 400. */
export interface Ready {
  readonly port: number;
  readonly path?: string;
}

type Options = ExtendedScenario['options'];

const TEST_FUNCTION = s.both(
  s.callable(),
  s.satisfying((each) => !types.isGeneratorFunction(each), 'one without `*`, because a generator would never run'),
);
const STEP_NAME = s.matching(/^(?!(?:setup|finalCheck)$)/, 'it beside `workload`, because here it would be a step');
const STEPS = 'steps by name, such as { async order({ id }) { … } }';

const OPTIONS: s.Entries<WorkloadOptions> = {
  setup: TEST_FUNCTION,
  workload: s.nonEmpty(s.recordOf(TEST_FUNCTION, STEPS, STEP_NAME), STEPS),
  finalCheck: TEST_FUNCTION,
  test: s.object<TestOptions>({
    clients: s.integer(1),
    steps: s.integer(1),
    pause: DURATION,
    env: s.recordOf(s.optional(s.text), "strings by name, such as { REGION: 'eu', BUG: process.env.BUG }"),
  }),
  serialRuns: s.either(
    [s.trueOrFalse, s.object({ ignore: s.listOf(s.nonBlank("a table or a column, such as 'jobs.attempts'")) })],
    "true, or tables and columns such as { ignore: ['audit_log', 'jobs.attempts'] }",
  ),
};

/** Returns undefined if the scenario has none of the functions. Throws ContractError if an option is invalid. */
export function readTestDefinition({ options, locate }: ExtendedScenario): TestDefinition | undefined {
  checkAddedOptions(options, OPTIONS);
  checkAccepted(options);
  checkWorkload(options);
  const serialRuns = readSerialRuns(options);
  const { name, setup, workload, finalCheck, test: { clients = 3, steps = 30, pause, env } = {} } = options;
  if ((setup ?? workload ?? finalCheck) === undefined) {
    if (env === undefined) return undefined;
    throw new ContractError(
      '`test.env` is for `setup`, `workload` and `finalCheck`: expected `env` in nodeProcess() for a program',
    );
  }
  return {
    scenario: name,
    functions: options,
    maxClients: clients,
    maxSteps: steps,
    maxPauseMicros: pause === undefined ? undefined : toMicros(pause, '`test.pause`'),
    serialRuns,
    env: readEnv(env),
    callers: listCallers(readTestDefinition),
    locate,
  };
}

function checkWorkload({ workload, test = {} }: Options): void {
  const size = (['clients', 'steps', 'pause'] as const).find((option) => test[option] !== undefined);
  if (workload === undefined && size !== undefined)
    throw new ContractError(`\`test.${size}\` has no effect: expected a \`workload\``);
}

function readSerialRuns({ serialRuns = false, workload }: Options): TestDefinition['serialRuns'] {
  if (serialRuns === false) return undefined;
  if (workload === undefined) throw new ContractError('`serialRuns` has no requests to send: expected a `workload`');
  return { ignore: serialRuns === true ? [] : (serialRuns.ignore ?? []) };
}

function checkAccepted({ rules: { accept = {} } = {} }: Options): void {
  const broad = Object.keys(accept).find((title) =>
    /^(?:setup|workload|the workload ends|finalCheck|step .*)$/.test(title),
  );
  if (broad !== undefined)
    throw new ContractError(
      `\`rules.accept\` has '${broad}', which would hide every error there: expected the known error to be handled in the function`,
    );
}

/** Returns what the test waits for before its `setup`, if the program of the group says so. */
export function readyOf({ programs }: Cluster, group: string): Ready | undefined {
  return (programs[group] as { readonly ready?: Ready }).ready;
}

/** Throws ContractError if a program has an option for the test, which the scenario lacks. */
export function checkNeedsNoTest(cluster: Cluster): void {
  const own = Object.keys(cluster.programs).filter((group) => !cluster.readyMadeGroups.includes(group));
  const group = own.find((each) => readyOf(cluster, each) !== undefined);
  if (group !== undefined)
    throw new ContractError(
      `${group} has \`ready\`, for which only \`setup\` and \`workload\` wait: expected \`waitFor\` in the programs that call it`,
    );
}

/** Throws ContractError if an option contradicts `setup`, `workload` or `finalCheck`. */
export function checkSuitsTest({ options, faultOptions }: ExtendedScenario, { phase, checkers }: CheckList): void {
  const times = { '`duration`': options.duration, '`faults.until`': faultOptions.until, 'liveness()': phase };
  const [fixed] = Object.entries(times).find(([, value]) => value !== undefined) ?? [];
  if (fixed !== undefined)
    throw new ContractError(
      `a run with \`setup\`, \`workload\` or \`finalCheck\` ends by itself, and has no ${fixed}: expected \`test.steps\` for a longer workload, or \`recoversWithin\` for a time limit`,
    );
  // Such a check would pass with its own copy of a variable of the workload, which never changes.
  const outside = checkers.find(({ condition }) => condition !== undefined)?.condition!.maker;
  if (outside !== undefined)
    throw new ContractError(
      `${outside} in \`checks\` runs outside of the simulation, and cannot see the variables of \`workload\`: expected the check in \`finalCheck\`, in a step, or as always() of barksim/inside in a program; observer() can watch the nodes`,
    );
}

function readEnv(env: TestOptions['env'] = {}): Record<string, string> {
  const given = Object.entries(env).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given) as Record<string, string>;
}
