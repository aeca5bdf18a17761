/** `barksim replay <file>`: runs a saved failure again, and compares it with the file. */
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { replayWithBreak, targetOfFailure, withStory } from '@barksim/debugger';
import {
  adaptFailure,
  describeError,
  InputFileError,
  readFailureFile,
  runsAfterChange,
  runStoppable,
  type Replay,
  type ReplayOutcome,
  type Stoppable,
} from '@barksim/fuzzer';
import {
  callFromEventLoop,
  failureOf,
  LAST_EVENTS_KEPT,
  replayOptions,
  runSeed,
  WorldSource,
  type Failure,
  type Scenario,
} from '@barksim/sim-core/internal';
import { findBug, findRecordedScenario, type Catalog, type FoundScenario } from '../catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseInteger } from '../input/option-values.ts';
import { isRecordingFolder } from '../input/recording-folder.ts';
import { describeDivergence } from '../output/divergence-text.ts';
import { saveFailure } from '../output/out-directory.ts';
import { describeReplay, outcomeOf, replayAsJson, type ReplayReport } from '../output/replay-text.ts';
import { print, printError, printHarnessError, type Terminal } from '../output/terminal.ts';
import { TraceFile } from '../output/trace-file.ts';
import { replayWithStory } from '../runs.ts';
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
import { replayRecording } from './replay-recording.ts';
import {
  EVENTS_OPTION,
  JSON_OPTION,
  SCENARIO_OPTION,
  SEED_TIME_OPTION,
  seedTime,
  shownEvents,
} from './shared-options.ts';
import { runTraced } from './traced-run.ts';

/** Time limit for building a world, which normally takes some milliseconds. */
const MAX_BUILD_MILLIS = 10_000;

export const replayCommand: Command = {
  positional: ['file', 'A failure file, or the folder with the recording of a real cluster'],
  options: {
    trace: valueOption('Write every event to this file, as JSON lines'),
    'inspect-brk': {
      type: 'string',
      describe: 'Wait for a debugger such as Chrome or VS Code. Stop before the first event, or before =EVENT',
    },
    ...SCENARIO_OPTION,
    ...SEED_TIME_OPTION,
    ...EVENTS_OPTION,
    ...JSON_OPTION,
  },
  examples: [
    ['$0 replay barksim-failures/FILE.json', 'Run the failure again'],
    ['$0 replay barksim-failures/FILE.json --inspect-brk', 'Stop at breakpoints in your files'],
    ['$0 replay barksim-failures/FILE.json --inspect-brk=4711', 'Step through the handler of event 4711'],
  ],
  execute: replay,
};

const STATUS: Readonly<Record<ReplayOutcome, ExitStatus>> = {
  reproduced: EXIT.violation,
  different: EXIT.violation,
  gone: EXIT.pass,
  inconclusive: EXIT.inconclusive,
  nondeterministic: EXIT.harness,
};

export interface ReplayPlan {
  readonly file: string;
  readonly failure: Failure;
  readonly scenario: Scenario;
  readonly catalogUrl: string;
  readonly trace: TraceFile | undefined;
  readonly limitMillis: number;
}

/** `isTraced`: whether the trace is complete, if there is one. */
export type ReplayEnd = (ReplayReport & { readonly isTraced: boolean }) | 'interrupted';

async function replay({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const file = argument(typed, 'file');
  if (isRecordingFolder(file)) return replayRecording({ catalog, terminal }, file, typed);
  const breakAt = textOption(typed, 'inspect-brk');
  const { failure, scenario, catalogUrl } = await readFailure(catalog, file);
  if (breakAt !== undefined) return replayInInspector(terminal, scenario, failure, breakAt);
  const isJson = flagOption(typed, 'json');
  const limitMillis = seedTime(typed);
  const shown = shownEvents(typed);
  const traceName = pathOption(typed, 'trace');
  const trace = traceName === undefined ? undefined : new TraceFile(traceName);
  const plan: ReplayPlan = { file, failure, scenario, catalogUrl, trace, limitMillis };
  const startedAt = performance.now();
  let ended: ReplayEnd;
  try {
    ended = await runReplay(terminal, plan);
  } catch (reason) {
    const error = printHarnessError(terminal, `cannot replay ${file}`, reason);
    const seed = failure.failingSeed?.seed ?? null;
    if (isJson) print(terminal, JSON.stringify({ scenario: failure.scenario, seed, outcome: 'error', error }));
    return EXIT.harness;
  }
  if (ended === 'interrupted') return EXIT.interrupted;
  const wallMillis = Math.round(performance.now() - startedAt);
  print(
    terminal,
    isJson ? JSON.stringify(replayAsJson(ended, wallMillis)) : describeReplay({ ...terminal, ...shown }, ended),
  );
  const { divergence } = ended.replay;
  if (divergence !== undefined) printError(terminal, describeDivergence(terminal, divergence));
  const status = STATUS[outcomeOf(ended)];
  return ended.isTraced || status === EXIT.violation ? status : EXIT.harness;
}

/** Replays the failure. If it is gone, tries similar runs, and saves the failure that they find. */
export async function runReplay(terminal: Terminal, plan: ReplayPlan): Promise<ReplayEnd> {
  const { file, failure, scenario, catalogUrl, trace, limitMillis } = plan;
  const ended = await runTraced(terminal, {
    work: () => replayWithStory(scenario, failure, trace?.add),
    trace,
    limitMillis,
    scenario,
    seed: failure.seed,
    options: replayOptions(failure),
    catalogUrl,
  });
  if (ended === 'interrupted') return ended;
  if ('error' in ended) throw ended.error;
  const found = await replayAfterChange(terminal, plan, ended.result);
  if (found === 'interrupted') return found;
  const other = found && { failure: found, file: saveFailure(terminal, path.dirname(file), found) };
  return { recorded: failure, file, replay: ended.result, other, isTraced: ended.isTraced };
}

/**
 * If the violation is gone and the run has changed, looks for a run that still shows the bug. Messages may arrive at other
 * times than before.
 */
async function replayAfterChange(
  terminal: Terminal,
  { failure, scenario, catalogUrl, limitMillis }: ReplayPlan,
  { isSameRun, report, divergence }: Replay,
): Promise<Failure | undefined | 'interrupted'> {
  if (isSameRun || report.violations.length > 0 || divergence !== undefined) return undefined;
  for (const { seed, options } of runsAfterChange(scenario, failure)) {
    const ended = await runTraced(terminal, {
      work: () => failureOf(scenario, runSeed(scenario, seed, { ...options, lastEvents: LAST_EVENTS_KEPT }), options),
      trace: undefined,
      limitMillis,
      scenario,
      seed,
      options,
      catalogUrl,
    });
    if (ended === 'interrupted') return ended;
    if ('error' in ended) throw ended.error;
    const { result: found } = ended;
    if (found?.violation.property === failure.violation.property) return withStory(scenario, found);
  }
  return undefined;
}

export interface FailureWithScenario extends FoundScenario {
  readonly failure: Failure;
}

/** Reads a failure file and finds its scenario. Throws UsageError if the file is invalid. */
export async function readFailure(catalog: Catalog, file: string): Promise<FailureWithScenario> {
  const { failure, ...found } = await readWithScenario(catalog, file);
  return { failure: adaptPlan(found.scenario, failure, file), ...found };
}

async function readWithScenario(catalog: Catalog, file: string): Promise<FailureWithScenario> {
  try {
    const failure = readFailureFile(file);
    const found = await findRecordedScenario(catalog, failure.scenario);
    if (failure.options.bug !== null) findBug(found.scenario, failure.options.bug);
    return { failure, ...found };
  } catch (error) {
    if (error instanceof InputFileError) throw new UsageError(error.message);
    if (error instanceof UsageError) throw new UsageError(`cannot run ${file}: ${error.message}`);
    throw error;
  }
}

/**
 * Adapts the failure to the current nodes of the scenario. Throws UsageError if no world can be built from the plan, for
 * example because a user edited it.
 */
function adaptPlan(scenario: Scenario, failure: Failure, file: string): Failure {
  const invalid = (why: string): UsageError => new UsageError(`invalid plan of ${scenario.name} in ${file}: ${why}`);
  let built: Stoppable<Failure>;
  try {
    built = runStoppable(() => {
      const adapted = adaptFailure(scenario, failure);
      new WorldSource(scenario, failure.seed, replayOptions(adapted)).create();
      return adapted;
    }, MAX_BUILD_MILLIS);
  } catch (error) {
    throw invalid(describeError(error));
  }
  if (built.end !== 'done') throw invalid(`the world is not built after ${MAX_BUILD_MILLIS / 1_000} s`);
  return built.result;
}

/** `typed` is empty if the option has no value. */
async function replayInInspector(
  terminal: Terminal,
  scenario: Scenario,
  failure: Failure,
  typed: string,
): Promise<ExitStatus> {
  const breakAt = typed === '' ? {} : { breakAt: parseInteger('--inspect-brk', typed, 1, failure.events) };
  const target = targetOfFailure(scenario, failure);
  const announce = (line: string): void => printError(terminal, line);
  await callFromEventLoop(() => replayWithBreak({ target, ...breakAt, announce }));
  return EXIT.violation;
}
