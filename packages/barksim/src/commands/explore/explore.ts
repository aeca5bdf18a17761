/** `barksim explore <scenario>`: searches all runs of a small cluster. */
import { performance } from 'node:perf_hooks';
import { describeFailure, storyInLines, withStory } from '@barksim/debugger';
import { exploreInSteps, type Exploration, type ExplorationOptions } from '@barksim/explorer';
import { asHarnessError, UsageError } from '@barksim/project';
import { ContractError, failureOf, type ExploreBounds, type Failure, type Scenario } from '@barksim/sim-core';
import { defineCommand } from '../../cli/command.ts';
import { untilInterrupted } from '../../cli/interruption.ts';
import { openScenario } from '../../cli/named-scenario.ts';
import { JSON_OPTION, OUT_OPTION, RUN_OPTIONS } from '../../cli/shared-options.ts';
import { EXIT } from '../../exit-status.ts';
import { asInteger } from '../../input/option-values.ts';
import { replayLine } from '../../output/command-lines.ts';
import { checkOutDirectory, saveFailure } from '../../output/out-directory.ts';
import { createSearchProgress, withProgress } from '../../output/progress.ts';
import { print, printJson, type Terminal } from '../../output/terminal.ts';
import { findBug } from '../../project/catalog.ts';
import { describeSearch, describeUnconfirmed } from './search-text.ts';

const DEFAULT_STATES = '10000000';
/** The upper limit for `--states`. Any more would exceed the maximum size of a typed array. */
const MAX_STATES = 100_000_000;

function boundOption(counted: string, most: number) {
  return {
    coerce: asInteger(0, most),
    describe: `Maximum number of ${counted}`,
    defaultDescription: 'set by the scenario',
  };
}

const BOUND_OPTIONS = {
  messages: boundOption('messages in flight at the same time', 30),
  timers: boundOption('timers that fire in a run', 1_000),
  crashes: boundOption('crashes in a run', 100),
  errors: boundOption('failed disk writes and syncs in a run', 10),
  duplicates: boundOption('duplicated messages in a run', 100),
  operations: boundOption('client operations in a run', 100),
} satisfies Record<keyof ExploreBounds, unknown>;

export const exploreCommand = defineCommand({
  positionals: {
    scenario: {
      type: 'string',
      demandOption: true,
      describe: 'A name from `barksim list`, or a file such as sim/store.sim.ts',
    },
  },
  options: {
    ...BOUND_OPTIONS,
    states: { coerce: asInteger(1, MAX_STATES), default: DEFAULT_STATES, describe: 'Stop after this many states' },
    bug: RUN_OPTIONS.bug,
    out: OUT_OPTION,
    json: JSON_OPTION,
  },
  examples: [
    ['$0 explore sim/paxos.sim.ts', 'Try every order of events in a small cluster'],
    ['$0 explore sim/paxos.sim.ts --timers 4 --crashes 1', 'Search longer runs, with a crash'],
  ],
  async execute(context, args) {
    const { terminal, scenario, failures } = await openScenario(context, [args.scenario], {});
    const { out, bug } = args;
    if (out !== undefined) checkOutDirectory(out);
    const options: ExplorationOptions = {
      ...(bug !== undefined && { bug: findBug(scenario, bug) }),
      bounds: Object.fromEntries(Object.entries(args).filter(([name]) => Object.hasOwn(BOUND_OPTIONS, name))),
      maxStates: args.states,
    };
    const startedAt = performance.now();
    const result = await search(terminal, scenario, options).catch((error: unknown) => {
      if (error instanceof ContractError) throw new UsageError(`cannot explore ${scenario.name}: ${error.message}`);
      return asHarnessError(`cannot explore ${scenario.name}`)(error);
    });
    if (result === undefined) return EXIT.interrupted;
    const wallMillis = performance.now() - startedAt;
    const found = result.report && failureOf(scenario, result.report);
    const failure = found && withStory(scenario, found);
    const file = failure && saveFailure(terminal, out ?? failures, failure);
    if (args.json === true) printJson(terminal, asJson(scenario, result, wallMillis, failure, file));
    else {
      if (failure !== undefined)
        print(terminal, `${describeFailure(failure, file && replayLine(terminal, file), terminal)}\n`);
      else if (result.violation !== undefined)
        print(terminal, `${describeUnconfirmed(terminal, scenario, result.violation)}\n`);
      print(terminal, describeSearch(terminal, scenario, options.bug, result, wallMillis));
    }
    if (result.violation !== undefined) return EXIT.violation;
    return result.end === 'complete' && (result.undecidedStates ?? 0) === 0 ? EXIT.pass : EXIT.inconclusive;
  },
});

/** Runs the search and shows its progress. Returns undefined if it was interrupted. */
function search(terminal: Terminal, scenario: Scenario, options: ExplorationOptions): Promise<Exploration | undefined> {
  return withProgress(createSearchProgress(terminal, options.maxStates!), (onProgress) =>
    untilInterrupted(async (signal) => {
      const steps = exploreInSteps(scenario, options);
      while (!signal.aborted) {
        const { done, value } = steps.next();
        if (done === true) return value;
        onProgress(value);
        // Yield to the event loop so that signals can arrive.
        await new Promise(setImmediate);
      }
      return undefined;
    }),
  );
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
