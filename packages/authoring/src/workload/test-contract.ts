/** The functions that run inside the simulation, and what a scenario and its test process tell each other. */
import type { CheckResult, Micros, Plan, RandomStream, Workload } from '@barksim/sim-core';
import type { Duration } from '../duration.ts';

/**
 * The functions of a test. They run in the simulated process `test`, which evaluates the `*.sim.*` module of the scenario
 * again in each run. They share the variables of that module with each other, but not with the code outside of the simulation.
 */
export interface TestFunctions<Settings = any> {
  /** Runs once the servers listen, before any fault. It must succeed. */
  readonly setup?: (context: TestContext<Settings>) => unknown;
  /**
   * The steps of the clients, by name. The seed decides which steps run, when, and for which client. A step that throws is a
   * violation, unless the error is a network error of `fetch` or comes from `attempt`. So is a step that never ends.
   */
  readonly workload?: Readonly<Record<string, Step<Settings>>>;
  /** Runs when faults and workload are over. If it throws, returns false or hangs, it is tried again for `recoversWithin`. */
  readonly finalCheck?: (context: TestContext<Settings>) => CheckResult | object;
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
   * The environment variables of `setup`, `workload` and `finalCheck`, such as `{ BUG: process.env.BUG }`. Their module sees
   * no others inside the simulation.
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

/** Lets the test process find the functions again. */
export interface TestDefinition {
  readonly scenario: string;
  readonly functions: TestFunctions;
  /** The option `test.env`. */
  readonly env: Readonly<Record<string, string>>;
  /** The modules on the stack of the call of `defineScenario`, innermost first. */
  readonly callers: readonly string[];
  /** Returns the file and line of that call. */
  readonly locate: () => string | undefined;
}

/** The options that the test process gets at its start. Plain data. */
export interface TesterOptions extends Pick<Plan, 'settings'>, Omit<Workload, 'ports'> {
  /** Such as `queue:3000`. */
  readonly servers: readonly string[];
  /** The addresses that must answer with a status below 400 before the setup. */
  readonly healthChecks: readonly string[];
  /** The steps to which the rule `steps/succeed` applies. */
  readonly mustSucceed: readonly string[];
  /** Whether to count the statuses that each step gets. Steps do not overlap in such a run. */
  readonly countsResponses: boolean;
  readonly faultsEndMicros: Micros;
  /** The time within which the final check must pass. */
  readonly patienceMicros: Micros;
  /** Whether the rule `process/recovers` needs requests after the workload. */
  readonly repeatsFailedSteps: boolean;
}

/** How far the test process has come. It exposes this as `progress`. */
export interface TestProgress {
  /** When the setup ended. */
  readonly readyMicros?: Micros;
  /** When the final check started. */
  readonly checkingSinceMicros?: Micros;
  /** The longest time that each step has taken to succeed. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
  /** The steps that have started and not ended, oldest first. */
  readonly openSteps: readonly { readonly name: string; readonly id: string }[];
  /** Says why the test has not passed yet. Null once it has. */
  readonly problem: string | null;
}
