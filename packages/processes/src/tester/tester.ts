/** The test process: the node that runs `setup`, `workload` and `finalCheck` of a scenario. */
import type { PlacedProgram, TestDefinition, TesterOptions } from '@barksim/authoring/internal';
import { ScenarioError, withoutGuards, type AnyProgram, type Host } from '@barksim/sim-core/internal';
import { currentGuest } from '../guest/current-guest.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import { findMessages } from '../http-text.ts';
import { currentStack, locateCaller } from '../loader/source-positions.ts';
import { processNarrator } from '../narrator.ts';
import { createProcessProgram, MESSAGE_TYPES, NODE_PROCESS, type ProcessState } from '../process-program.ts';
import type { Segment } from '../tcp/segment.ts';
import { findDefiningFile, variablesNamedIn } from './defining-file.ts';
import { RUNS_AGAIN, TestModule } from './test-module.ts';
import { TestRun } from './test-run.ts';

type DescribeProcess = (
  file: string,
  env: Readonly<Record<string, string>>,
) => (...args: Parameters<PlacedProgram['createProgram']>) => GuestOptions;

/** A scenario creates its cluster again for some runs. */
const testers = new WeakMap<TestDefinition, PlacedProgram>();

export function createTester(definition: TestDefinition, describeProcess: DescribeProcess): PlacedProgram {
  const known = testers.get(definition);
  if (known !== undefined) return known;
  const file = withoutGuards(() => findDefiningFile(definition.readStack()));
  const createOptions = describeProcess(
    file,
    withoutGuards(() => variablesNamedIn(file)),
  );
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
  const program = createProcessProgram(group, options);
  const lives = new WeakMap<ProcessState, TesterLife>();
  return {
    ...program,
    start(host: Host, plan: TesterOptions) {
      const life = new TesterLife(definition, plan);
      const state = createProcessProgram(group, { ...options, ...life.options }).start(host as never, null);
      lives.set(state, life);
      return state;
    },
    onMessage(state: ProcessState, message: Segment, from, host) {
      lives.get(state)!.run?.statuses.push(...statusesIn(message));
      program.onMessage(state, message, from, host);
    },
  };
}

function statusesIn(segment: Segment): number[] {
  if (segment.type !== 'data' || segment.to !== 'client') return [];
  return findMessages(segment.bytes).map(({ start }) => Number.parseInt(start, 10));
}

/** Loads the file of the scenario, and then starts the test. */
class TesterLife {
  readonly options: Partial<GuestOptions>;
  /** Undefined while the file loads. */
  run: TestRun | undefined = undefined;
  readonly #definition: TestDefinition;
  readonly #plan: TesterOptions;
  readonly #module: TestModule;

  constructor(definition: TestDefinition, plan: TesterOptions) {
    this.#definition = definition;
    this.#plan = plan;
    this.#module = new TestModule(definition.scenario, (problem) => this.#refuse(problem));
    const start = (this.#module.onWaiting = () => void this.#start());
    const { substitute, globals } = this.#module;
    const judgeEnd = (guest: Guest): never => this.#refuseEnd(guest);
    this.options = { substitute, globals, waitFor: plan.servers, onLoaded: start, judgeEnd };
  }

  async #start(): Promise<void> {
    if (this.run !== undefined) return;
    const run = (this.run = new TestRun(currentGuest(), this.#plan));
    const nextTurn = (): Promise<void> => run.sleep(1);
    // The file may define more variables after it has started a simulation.
    await nextTurn();
    await run.run(await this.#module.findFunctions(nextTurn));
  }

  /** Once the test runs, it handles all errors itself. */
  #refuseEnd({ uncaught, exitCode }: Guest): never {
    const end = uncaught?.description ?? `exit code ${exitCode}`;
    throw new ScenarioError(
      `${RUNS_AGAIN}, but ends there with ${end}: expected a file that only defines things while it loads`,
      this.#definition.locate(),
    );
  }

  /** Ends the run with a usage error. The program cannot catch it. */
  #refuse(problem: string): never {
    return currentGuest().use(() => {
      throw new ScenarioError(problem, locateCaller(currentStack()) ?? this.#definition.locate());
    });
  }
}
