/** The test process: the node that runs `setup`, `workload` and `finalCheck` of a scenario. */
import type { PlacedProgram, TestDefinition, TesterOptions } from '@barksim/authoring/internal';
import { ScenarioError, type AnyProgram, type Host } from '@barksim/sim-core/internal';
import { currentGuest } from '../guest/current-guest.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import { currentStack, locateCaller } from '../loader/source-positions.ts';
import { processNarrator } from '../narrator.ts';
import { createProcessProgram, MESSAGE_TYPES, NODE_PROCESS } from '../process-program.ts';
import { findTestModule, RUNS_AGAIN, TestModule } from './test-module.ts';
import { TestRun } from './test-run.ts';
import { UnknownOutcomes } from './unknown-outcomes.ts';

type DescribeProcess = (
  file: string,
  env: Readonly<Record<string, string>>,
) => (...args: Parameters<PlacedProgram['createProgram']>) => GuestOptions;

/** A scenario creates its cluster again for some runs. */
const testers = new WeakMap<TestDefinition, PlacedProgram>();

export function createTester(definition: TestDefinition, describeProcess: DescribeProcess): PlacedProgram {
  const known = testers.get(definition);
  if (known !== undefined) return known;
  const createOptions = describeProcess(findTestModule(definition), definition.env);
  const tester: PlacedProgram = {
    nodeKind: NODE_PROCESS,
    messageTypes: MESSAGE_TYPES,
    // The process exposes only the progress of the test.
    narrator: { ...processNarrator, node: () => '' },
    createProgram: (group, cluster, rules) => createProgram(group, createOptions(group, cluster, rules), definition),
  };
  testers.set(definition, tester);
  return tester;
}

function createProgram(group: string, options: GuestOptions, definition: TestDefinition): AnyProgram {
  return {
    ...createProcessProgram(group, options),
    start: (host: Host, plan: TesterOptions) =>
      createProcessProgram(group, { ...options, ...optionsOfLife(definition, plan) }).start(host as never, null),
  };
}

/** Returns the options with which the process loads the module of the scenario, and then starts the test. */
function optionsOfLife(definition: TestDefinition, plan: TesterOptions): Partial<GuestOptions> {
  // The program cannot catch this error.
  const refuse = (problem: string): never =>
    currentGuest().use(() => {
      throw new ScenarioError(problem, locateCaller(currentStack()) ?? definition.locate());
    });
  const module = new TestModule(definition, refuse);
  const unknown = new UnknownOutcomes();
  let run: TestRun | undefined;
  return {
    substitute: module.substitute,
    waitFor: plan.servers,
    isEssential: true,
    onUnknown: (error) => unknown.add(error),
    onLoaded(guest) {
      run = new TestRun(guest, plan, unknown, refuse);
      void run.run(module.findFunctions());
    },
    // Once the test runs, it reports its own errors.
    onFailure({ uncaught, exitCode }: Guest) {
      if (run !== undefined) return;
      const end = uncaught?.description ?? `exit code ${exitCode}`;
      throw new ScenarioError(
        `${RUNS_AGAIN}, but ends there with ${end}: expected a file that only defines things while it loads`,
        definition.locate(),
      );
    },
  };
}
