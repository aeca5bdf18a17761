/**
 * Gets the functions of a scenario inside the test process, by evaluating their file again. The copies outside would keep
 * their variables between runs, and their clients would use the real network.
 *
 * barksim and the test runner are inert there. Only `defineScenario` does something: it hands over its options.
 */
import type { TestFunctions } from '@barksim/authoring';
import { DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND } from '@barksim/sim-core';
import { createInert } from './inert.ts';

/** The entries of barksim, and the packages behind them. `barksim/inside` and `barksim/checkers` work as usual. */
const BARKSIM = /^@?barksim(?:$|\/(?!(?:processes\/)?inside$|checkers$))/;
const TEST_RUNNERS = ['vitest', 'node:test', 'mocha', '@jest/globals'];
const HOOKS = ['before', 'after', 'beforeAll', 'afterAll', 'beforeEach', 'afterEach'];
const TIME = { DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND };
/** The body of a test may define the scenario only if it has one of these words. Other tests do not run. */
const USES_SCENARIO = /defineScenario|assertHolds|runSeed|runCampaign/;
/** The members of vitest's `expect` that do not throw, or that use real timers. */
const REFUSED_OF_EXPECT = ['soft', 'poll'];

/** Starts the errors about the file. */
export const RUNS_AGAIN = 'the file runs again inside the simulation, to get `setup`, `workload` and `finalCheck`';

export class TestModule {
  /** For the globals of vitest and mocha. */
  readonly globals: Readonly<Record<string, unknown>>;
  /** Called when the file has defined its scenarios, but waits for a simulation and so does not finish loading. */
  onWaiting: (() => void) | undefined = undefined;
  readonly #name: string;
  readonly #refuse: (problem: string) => never;
  readonly #barksim: object;
  readonly #runner: object;
  readonly #found: TestFunctions[] = [];
  readonly #testBodies: (() => unknown)[] = [];
  #isOver = false;

  /** `refuse` ends the run with a usage error. */
  constructor(name: string, refuse: (problem: string) => never) {
    this.#name = name;
    this.#refuse = refuse;
    const inert = createInert({ onCall: () => this.#checkTime() });
    const describe = this.#createSuite((body) => body());
    const test = this.#createSuite((body, source) => USES_SCENARIO.test(source) && this.#testBodies.push(body));
    const hooks = Object.fromEntries(HOOKS.map((hook) => [hook, inert]));
    this.globals = { ...hooks, describe, suite: describe, test, it: test, vi: inert, expect: this.#createExpect() };
    // The default export of `node:test` is the function `test`.
    this.#runner = new Proxy(test, {
      get: (_, member) => Reflect.get(this.globals, member) ?? Reflect.get(test, member),
    });
    const defineScenario = (options: TestFunctions & { readonly name: string }): object => {
      if (options.name === name) this.#found.push(options);
      return inert;
    };
    const simulate = (): Promise<void> => this.#simulate();
    const members = { ...TIME, defineScenario, assertHolds: simulate, runSeed: simulate, runCampaign: simulate };
    this.#barksim = createInert({ members, onCall: () => this.#checkTime() });
  }

  readonly substitute = (specifier: string): object | undefined => {
    if (BARKSIM.test(specifier)) return this.#barksim;
    return TEST_RUNNERS.includes(specifier) ? this.#runner : undefined;
  };

  /** Call this when the file is loaded. `nextTurn` waits for the next turn of the event loop. */
  async findFunctions(nextTurn: () => Promise<void>): Promise<TestFunctions> {
    if (this.#found.length === 0) {
      // The errors of a body belong to its own test.
      for (const body of this.#testBodies) (async () => body())().catch(() => {});
      await nextTurn();
    }
    this.#isOver = true;
    if (this.#found.length === 1) return this.#found[0]!;
    return this.#refuse(
      this.#found.length === 0
        ? `${RUNS_AGAIN}, but does not define '${this.#name}' there: expected a call of defineScenario that depends on no hook, argument or real file`
        : `${RUNS_AGAIN}, and defines '${this.#name}' ${this.#found.length} times: expected a different name for each scenario`,
    );
  }

  /** The code after the simulation of this scenario expects its result, and so does not run. */
  #simulate(): Promise<void> {
    if (this.#found.length === 0) return Promise.resolve();
    this.onWaiting?.();
    return new Promise(() => {});
  }

  /** Returns `describe` or `test`, with variants such as `.only` and `.each`. */
  #createSuite(add: (body: () => unknown, source: string) => unknown): object {
    // The context of a test has members of the runner, such as `test` and `expect`.
    const onCall = (args: unknown[], row: readonly unknown[] = [this.#runner]): void => {
      this.#checkTime();
      const body = args.findLast((each) => typeof each === 'function');
      if (body !== undefined) add(() => body(...row), Function.prototype.toString.call(body));
    };
    const table =
      (spreads: boolean) =>
      (rows: Iterable<unknown>) =>
      (...args: unknown[]) => {
        for (const row of rows) onCall(args, spreads && Array.isArray(row) ? row : [row]);
      };
    return createInert({ members: { each: table(true), for: table(false) }, onCall });
  }

  /** An inert `expect` would pass every check. That of vitest does no input or output, so the real one works. */
  #createExpect(): unknown {
    const real = Reflect.get(globalThis, Symbol.for('expect-global')) as Function | undefined;
    const refuse = (what: string) => (): never =>
      this.#refuse(`${what} does not work inside the simulation: expected a check that throws, such as node:assert`);
    if (real === undefined) return createInert({ onCall: refuse('This expect()') });
    return new Proxy(real, {
      get: (_, member) =>
        REFUSED_OF_EXPECT.includes(member as string) ? refuse(`expect.${String(member)}()`) : Reflect.get(real, member),
    });
  }

  /** A step that calls an inert function, such as `vi.waitFor`, would test nothing. */
  #checkTime(): void {
    if (!this.#isOver) return;
    this.#refuse(
      'barksim and the test runner do nothing inside `setup`, `workload` and `finalCheck`: expected only expect(), or functions of barksim/inside',
    );
  }
}
