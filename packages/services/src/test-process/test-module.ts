/**
 * Loads a scenario's functions into the test process by evaluating their `*.sim.*` module again. The original functions
 * can't be used, because their variables would persist between runs and their clients would use the real network.
 *
 * Inside the test process, most barksim exports are no-ops. Only the time units, history checkers and built-in
 * workloads work, and `defineScenario` just captures its options.
 */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as checkers from '@barksim/checkers';
import { filesAmong } from '@barksim/processes';
import { ContractError, DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND } from '@barksim/sim-core';
import { httpKeyValue } from '../cluster-clients/http-key-value.ts';
import type { RecallSteps } from '../recorded-requests/recorded-requests.ts';
import type { TestDefinition, TestFunctions } from '../workload/test-options.ts';
import { createInert } from './inert.ts';

/** Matches the barksim imports that are stubbed out in the test process: all of them except `barksim/inside`. */
const BARKSIM = /^@?barksim(?:$|\/(?!(?:processes\/)?inside$))/;
const TIME = { DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND };

/** The prefix for errors about reloading the module. */
export const RUNS_AGAIN = 'the file runs again inside the simulation to load `setup`, `workload` and `finalCheck`';

/** Returns the `*.sim.*` module that defined the scenario. Throws ContractError if there is none. */
export function findTestModule({ callers }: TestDefinition): string {
  const file = filesAmong(callers).findLast((each) => /\.sim\.\w+$/.test(path.basename(each)));
  if (file !== undefined) return file;
  throw new ContractError(
    'a scenario with `setup`, `workload` or `finalCheck` needs its own module: ' +
      'export it from a file such as sim/shop.sim.ts, and import that file in your test',
  );
}

export class TestModule {
  readonly #definition: TestDefinition;
  readonly #refuse: (problem: string) => never;
  readonly #barksim: object;
  readonly #found: TestFunctions[] = [];
  #isLoaded = false;

  /** `refuse` ends the run with a usage error. */
  constructor(definition: TestDefinition, recall: RecallSteps, refuse: (problem: string) => never) {
    this.#definition = definition;
    this.#refuse = refuse;
    const defineScenario = (options: TestFunctions & { readonly name: string }): object => {
      if (options.name === definition.scenario) this.#found.push(options);
      return this.#barksim;
    };
    // A scenario further down in the module may use a recording that hasn't been loaded yet.
    const recordedRequests = (...args: Parameters<RecallSteps>): object => {
      onCall();
      return recall(...args) ?? {};
    };
    // A step that calls one of the no-op exports would silently test nothing.
    const onCall = (): void => {
      if (this.#isLoaded)
        refuse('this barksim export has no effect in `setup`, `workload` or `finalCheck`: use barksim/inside instead');
    };
    this.#barksim = createInert({ ...TIME, ...checkers, defineScenario, httpKeyValue, recordedRequests }, onCall);
  }

  readonly substitute = (specifier: string): object | undefined =>
    BARKSIM.test(specifier) ? this.#barksim : undefined;

  /** Returns the scenario's functions. Call this after the module has loaded. */
  findFunctions(): TestFunctions {
    this.#isLoaded = true;
    const { scenario, functions } = this.#definition;
    const [found, ...others] = this.#found;
    if (others.length > 0)
      this.#refuse(`${RUNS_AGAIN}, and defines '${scenario}' more than once: give each scenario a different name`);
    if (found !== undefined && isDeepStrictEqual(namesIn(found), namesIn(functions))) return found;
    return this.#refuse(
      `${RUNS_AGAIN}, but does not define '${scenario}' with the same functions there. ` +
        'Define the scenario while the file loads. If it depends on environment variables, pass them in `test.env`',
    );
  }
}

function namesIn({ setup, workload = {}, finalCheck }: TestFunctions): unknown {
  return [setup !== undefined, Object.keys(workload), finalCheck !== undefined];
}
