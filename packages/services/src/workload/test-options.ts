/** The options that services add to `defineScenario`: `setup`, `workload`, `finalCheck`, `test` and `serialRuns`. */
import { types } from 'node:util';
import type { Duration } from '@barksim/authoring';
import {
  checkAddedOptions,
  DURATION,
  limitToMicros,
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

/** Additional `defineScenario` options for scenarios that include a `nodeProcess`. */
export interface WorkloadOptions<Settings = any> extends TestFunctions<Settings> {
  /** Sets the number of clients and steps in the `workload`, and the environment of the process that runs it. */
  readonly test?: TestOptions;
  /**
   * Finds incorrect data without you having to write a check. barksim sends `workload` requests in concurrent pairs, or
   * singly with a fault, and requires the resulting data to match some serial run of the same requests. Default: false.
   */
  readonly serialRuns?: boolean;
}

/**
 * The functions that make up a test. They run in a simulated process named `test`, which reloads the scenario's
 * `*.sim.*` module for every run. The functions share that module's variables with each other, but not with code
 * outside the simulation.
 */
export interface TestFunctions<Settings = any> {
  /** Runs once the servers are listening, and no fault interrupts it. It must succeed. */
  readonly setup?: (context: TestContext<Settings>) => unknown;
  /**
   * The steps that clients perform, keyed by name. The seed determines which steps run, when, and on which client. It's
   * a violation if a step never finishes, or if it throws anything other than a `fetch` network error or an error from
   * `attempt`.
   */
  readonly workload?: Readonly<Record<string, Step<Settings>>>;
  /**
   * Runs after the faults and the workload are over. If it throws, returns false or hangs, it's retried until
   * `recoversWithin` has elapsed.
   */
  readonly finalCheck?: (context: TestContext<Settings>) => CheckResult | object | void;
}

/** The `test` option: the size of the `workload`, and the environment of the process that runs it. */
export interface TestOptions {
  /** The maximum number of concurrent clients. With 1, steps never overlap, unless one hangs. Default: 3. */
  readonly clients?: number;
  /** The maximum number of steps in a run. A run has at least half as many. Default: 30. */
  readonly steps?: number;
  /** The longest pause between two steps. Default: 1 s, or longer in some runs so that timeouts can expire. */
  readonly pause?: Duration;
  /**
   * Environment variables for `setup`, `workload` and `finalCheck`, such as `{ BUG: process.env.BUG }`. Inside the
   * simulation, your module doesn't inherit any others.
   */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** A workload step. Its return value is awaited, but otherwise ignored. */
export type Step<Settings = any> = (context: StepContext<Settings>) => unknown;

/**
 * Wraps a call that might fail because of a fault, and returns its result. Errors are rethrown. If such an error ends a
 * step, the step's outcome is unknown, which isn't a violation. Keep assertions outside `call`.
 */
export type Attempt = <Result>(call: () => Result) => Promise<Awaited<Result>>;

/** The argument passed to `setup` and `finalCheck`. */
export interface TestContext<Settings = any> {
  /** The value produced by the scenario's `settings` option. */
  readonly settings: Settings;
  /** Wraps a call that a fault may break, as in `attempt(() => redis.get(id))`. `fetch` doesn't need it. */
  readonly attempt: Attempt;
  /** Whether a node such as `'store2'` has failed permanently, so that a check can skip it. See `atMost.lost`. */
  readonly isLost: (name: string) => boolean;
}

/** The argument passed to a step. It doesn't change when the shrinker removes other steps. */
export interface StepContext<Settings = any> extends TestContext<Settings> {
  /** An id that is unique within the run, such as `id7`. If a violation mentions it, the story shows this step. */
  readonly id: string;
  /** Random numbers for this call. Calling `pick` on an empty list skips the step. */
  readonly random: RandomStream;
  /** The number of the client running this step, starting at 1. A client runs one step at a time. */
  readonly client: number;
}

/** The validated test options, plus what the test process needs to reload the functions. */
export interface TestDefinition {
  readonly scenario: string;
  readonly functions: TestFunctions;
  readonly maxClients: number;
  readonly maxSteps: number;
  /** The longest pause between steps, or undefined to use the default. */
  readonly maxPauseMicros: Micros | undefined;
  readonly serialRuns: boolean;
  /** The `test.env` option. */
  readonly env: Readonly<Record<string, string>>;
  /** The modules on the stack when `defineScenario` was called, innermost first. */
  readonly callers: readonly string[];
  /** Returns the file and line of the `defineScenario` call. */
  readonly locate: () => string | undefined;
}

/** A scenario that runs Node.js processes or real servers, together with its test functions. */
export interface ServiceScenario extends ExtendedScenario {
  /** Undefined if the scenario has no `setup`, `workload` or `finalCheck`. */
  readonly test: TestDefinition | undefined;
}

/** A port that must accept connections, and optionally a path that must return a status below 400. */
export interface Ready {
  readonly port: number;
  readonly path?: string;
}

type Options = ExtendedScenario['options'];

const TEST_FUNCTION = s.both(
  s.callable(),
  s.satisfying((each) => !types.isGeneratorFunction(each), 'a plain function, because a generator would never run'),
);
const STEP_NAME = s.matching(
  /^(?!(?:setup|finalCheck)$)/,
  'a step name: `setup` and `finalCheck` go outside `workload`',
);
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
  serialRuns: s.trueOrFalse,
};

/** Validates the test options, or throws ContractError. Returns undefined if there are no test functions. */
export function readTestDefinition({ options, locate }: ExtendedScenario): TestDefinition | undefined {
  checkAddedOptions(options, OPTIONS);
  checkAccepted(options);
  checkWorkload(options);
  const {
    name,
    setup,
    workload,
    finalCheck,
    serialRuns = false,
    test: { clients = 3, steps = 30, pause, env } = {},
  } = options;
  if ((setup ?? workload ?? finalCheck) === undefined) {
    if (env === undefined) return undefined;
    throw new ContractError(
      '`test.env` is for `setup`, `workload` and `finalCheck`: for a program, pass `env` to nodeProcess()',
    );
  }
  return {
    scenario: name,
    functions: options,
    maxClients: clients,
    maxSteps: steps,
    maxPauseMicros: pause === undefined || pause === 0 ? pause : limitToMicros(pause, '`test.pause`'),
    serialRuns,
    env: readEnv(env),
    callers: listCallers(readTestDefinition),
    locate,
  };
}

function checkWorkload({ workload, serialRuns, test = {} }: Options): void {
  const size = (['clients', 'steps', 'pause'] as const).find((option) => test[option] !== undefined);
  if (workload === undefined && size !== undefined)
    throw new ContractError(`\`test.${size}\` has no effect without a \`workload\``);
  if (workload === undefined && serialRuns === true)
    throw new ContractError('`serialRuns` has no requests to send: add a `workload`');
}

function checkAccepted({ rules: { accept = {} } = {} }: Options): void {
  const broad = Object.keys(accept).find((title) =>
    /^(?:setup|workload|the workload ends|finalCheck|step .*)$/.test(title),
  );
  if (broad !== undefined)
    throw new ContractError(
      `\`rules.accept\` has '${broad}', which would hide every error in that part of the test: ` +
        'catch the known error in your test code instead',
    );
}

export function readyOf({ programs }: Cluster, group: string): Ready | undefined {
  return (programs[group] as { readonly ready?: Ready }).ready;
}

/** Throws ContractError if a program sets `ready` in a scenario with no `setup`, `workload` or `finalCheck`. */
export function checkNeedsNoTest(cluster: Cluster): void {
  const own = Object.keys(cluster.programs).filter((group) => !cluster.readyMadeGroups.includes(group));
  const group = own.find((each) => readyOf(cluster, each) !== undefined);
  if (group !== undefined)
    throw new ContractError(
      `${group} sets the \`ready\` option, which has no effect without a \`setup\` or \`workload\`: ` +
        'to make other programs wait for it, set `waitFor` on them',
    );
}

/** Throws ContractError if an option contradicts `setup`, `workload` or `finalCheck`. */
export function checkSuitsTest({ options, faultOptions }: ExtendedScenario, { phase, checkers }: CheckList): void {
  const times = { '`duration`': options.duration, '`faults.until`': faultOptions.until, 'liveness()': phase };
  const [fixed] = Object.entries(times).find(([, value]) => value !== undefined) ?? [];
  if (fixed !== undefined)
    throw new ContractError(
      `a run with \`setup\`, \`workload\` or \`finalCheck\` ends automatically, so it cannot use ${fixed}: ` +
        'set `test.steps` for a longer workload, or `recoversWithin` for a time limit',
    );
  // A check outside the simulation would see its own copy of the workload's variables, which never changes.
  const outside = checkers.find(({ condition }) => condition !== undefined)?.condition!.maker;
  if (outside !== undefined)
    throw new ContractError(
      `${outside} in \`checks\` runs outside of the simulation, so it cannot see the workload's variables. ` +
        'Move the check into `finalCheck` or a step, call always() from barksim/inside in a program, ' +
        'or watch the nodes with observer()',
    );
}

function readEnv(env: TestOptions['env'] = {}): Record<string, string> {
  const given = Object.entries(env).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given) as Record<string, string>;
}
