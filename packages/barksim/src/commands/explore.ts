/** `barksim explore <scenario>`: searches all runs of a small cluster. */
import { performance } from 'node:perf_hooks';
import { describeFailure, storyInLines, withStory } from '@barksim/debugger';
import { exploreInSteps, type Exploration, type ExplorationOptions } from '@barksim/explorer';
import { ContractError, failureOf, type ExploreBounds, type Failure, type Scenario } from '@barksim/sim-core';
import { findBug, findScenario } from '../catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseInteger } from '../input/option-values.ts';
import { replayLine } from '../output/command-lines.ts';
import { checkOutDirectory, saveFailure } from '../output/out-directory.ts';
import { createSearchProgress } from '../output/progress.ts';
import { describeSearch, describeUnconfirmed } from '../output/search-text.ts';
import { print, printHarnessError, type Terminal } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';
import {
  argument,
  flagOption,
  pathOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { untilInterrupted } from './interruption.ts';
import { JSON_OPTION, OUT_OPTION, RUN_OPTIONS, SCENARIO_ARGUMENT } from './shared-options.ts';

const DEFAULT_STATES = '10000000';
/** More states need more memory than a typed array can have. */
const MAX_STATES = 100_000_000;

const BOUNDS: Readonly<Record<keyof ExploreBounds, readonly [description: string, most: number]>> = {
  messages: ['Maximum number of messages in flight at the same time', 30],
  timers: ['Maximum number of timers that fire in a run', 1_000],
  crashes: ['Maximum number of crashes in a run', 100],
  duplicates: ['Maximum number of messages that arrive twice in a run', 100],
  operations: ['Maximum number of operations of clients in a run', 100],
};

export const exploreCommand: Command = {
  positional: SCENARIO_ARGUMENT,
  options: {
    ...Object.fromEntries(
      Object.entries(BOUNDS).map(([name, [description]]) => [
        name,
        valueOption(description, { defaultDescription: 'as the scenario says' }),
      ]),
    ),
    states: valueOption('Stop after this many states', { default: DEFAULT_STATES }),
    bug: RUN_OPTIONS.bug,
    ...OUT_OPTION,
    ...JSON_OPTION,
  },
  examples: [
    ['$0 explore sim/paxos.sim.ts', 'Try every order of events in a small cluster'],
    ['$0 explore sim/paxos.sim.ts --timers 4 --crashes 1', 'Search longer runs, with a crash'],
  ],
  execute: explore,
};

interface Ended {
  readonly result: Exploration | undefined;
  readonly wallMillis: number;
}

async function explore({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const { scenario, failures } = await findScenario(catalog, argument(typed, 'scenario'));
  const out = pathOption(typed, 'out');
  if (out !== undefined) checkOutDirectory(out);
  const bug = textOption(typed, 'bug');
  const options: ExplorationOptions = {
    ...(bug !== undefined && { bug: findBug(scenario, bug) }),
    bounds: typedBounds(typed),
    maxStates: parseInteger('--states', textOption(typed, 'states') as string, 1, MAX_STATES),
  };
  let ended: Ended;
  try {
    ended = await untilInterrupted((signal) => search(terminal, scenario, options, signal));
  } catch (error) {
    if (error instanceof ContractError) throw new UsageError(`cannot explore ${scenario.name}: ${error.message}`);
    printHarnessError(terminal, `cannot explore ${scenario.name}`, error);
    return EXIT.harness;
  }
  const { result, wallMillis } = ended;
  if (result === undefined) return EXIT.interrupted;
  const found = result.report && failureOf(scenario, result.report);
  const failure = found && withStory(scenario, found);
  const file = failure && saveFailure(terminal, out ?? failures, failure);
  if (flagOption(typed, 'json')) print(terminal, JSON.stringify(asJson(scenario, result, wallMillis, failure, file)));
  else {
    if (failure !== undefined)
      print(terminal, `${describeFailure(failure, file && replayLine(terminal, file), terminal)}\n`);
    else if (result.violation !== undefined)
      print(terminal, `${describeUnconfirmed(terminal, scenario, result.violation)}\n`);
    print(terminal, describeSearch(terminal, scenario, options.bug, result, wallMillis));
  }
  if (result.violation !== undefined) return EXIT.violation;
  return result.end === 'complete' && (result.undecidedStates ?? 0) === 0 ? EXIT.pass : EXIT.inconclusive;
}

function typedBounds(typed: TypedOptions): Partial<ExploreBounds> {
  return Object.fromEntries(
    Object.entries(BOUNDS).flatMap(([name, [, most]]) => {
      const text = textOption(typed, name);
      return text === undefined ? [] : [[name, parseInteger(`--${name}`, text, 0, most)]];
    }),
  );
}

async function search(
  terminal: Terminal,
  scenario: Scenario,
  options: ExplorationOptions,
  signal: AbortSignal,
): Promise<Ended> {
  const startedAt = performance.now();
  const progress = createSearchProgress(terminal, options.maxStates as number);
  try {
    for (const steps = exploreInSteps(scenario, options); ;) {
      const { done, value } = steps.next();
      const wallMillis = performance.now() - startedAt;
      if (done === true) return { result: value, wallMillis };
      progress.update({ ...value, wallMillis });
      // Lets signals arrive.
      await new Promise(setImmediate);
      if (signal.aborted) return { result: undefined, wallMillis };
    }
  } finally {
    progress.end();
  }
}

function asJson(
  scenario: Scenario,
  { violation, report, ...result }: Exploration,
  wallMillis: number,
  failure: Failure | undefined,
  file: string | undefined,
): object {
  return {
    scenario: scenario.name,
    bug: report?.bug ?? null,
    ...result,
    wallMillis: Math.round(wallMillis),
    violation:
      violation === undefined
        ? null
        : {
            property: violation.property,
            seen: violation.seen,
            events: violation.path.length,
            isConfirmed: report !== undefined,
          },
    story: failure?.story === undefined ? null : storyInLines(failure.story),
    file: file ?? null,
  };
}
