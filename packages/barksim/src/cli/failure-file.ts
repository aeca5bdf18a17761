/** Reads a failure file for a command and finds its scenario. */
import fs from 'node:fs';
import {
  adaptFailure,
  describeError,
  InputFileError,
  readFailureFile,
  runStoppable,
  SEED_LIMIT_MILLIS,
  withUsableRecordings,
  type Stoppable,
} from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { callFromEventLoop, ScenarioError, type Failure, type Scenario } from '@barksim/sim-core';
import { findBug, findScenarioOfFile, isSourceFile, type Catalog, type FoundScenario } from '../project/catalog.ts';
import { printError, type Terminal } from '../output/terminal.ts';

/** Time limit for setting up a simulation from a failure file, which normally takes a few milliseconds. */
const MAX_BUILD_MILLIS = 10_000;

export interface FailureWithScenario extends FoundScenario {
  readonly failure: Failure;
}

/** Whether an argument refers to a failure file rather than a scenario. */
export function isFailureFile(name: string): boolean {
  if (isSourceFile(name)) return false;
  return name.endsWith('.json') || fs.statSync(name, { throwIfNoEntry: false })?.isFile() === true;
}

/**
 * Reads a failure file and finds its scenario. Throws if the file is invalid. Prints a notice to `terminal`
 * if the server replies recorded in the file no longer match the run.
 */
export async function readFailure(catalog: Catalog, file: string, terminal?: Terminal): Promise<FailureWithScenario> {
  const read = await readFailureToReplay(catalog, file);
  const failure = await adaptRecordings(read.scenario, read.failure);
  if (terminal !== undefined && failure.plan.serverRecordings !== read.failure.plan.serverRecordings)
    printError(
      terminal,
      'barksim: running the real servers, because their saved replies in the failure file no longer match this run',
    );
  return { ...read, failure };
}

/** Like `readFailure`, but doesn't run the scenario to check that the server replies in the file are still usable. */
export async function readFailureToReplay(catalog: Catalog, file: string): Promise<FailureWithScenario> {
  const failure = readArgument(file);
  let found: FoundScenario;
  try {
    found = await findScenarioOfFile(catalog, failure.scenario);
    if (failure.options.bug !== null) findBug(found.scenario, failure.options.bug);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`cannot run ${file}: ${error.message}`) : error;
  }
  return { failure: adaptPlan(found.scenario, failure, file), ...found };
}

/** Like `readFailureFile`, but its errors also say where failure files come from. */
function readArgument(file: string): Failure {
  try {
    return readFailureFile(file);
  } catch (error) {
    if (!(error instanceof InputFileError)) throw error;
    throw new UsageError(
      `${error.message}. When a seed fails, \`barksim run\` and \`barksim fuzz\` save a .json failure file`,
    );
  }
}

async function adaptRecordings(scenario: Scenario, failure: Failure): Promise<Failure> {
  if (failure.plan.serverRecordings === undefined) return failure;
  const ended = await callFromEventLoop(() =>
    runStoppable(() => withUsableRecordings(scenario, failure), SEED_LIMIT_MILLIS),
  );
  return ended.end === 'done' ? ended.result : failure;
}

/**
 * Adapts the failure to the scenario's current nodes. Throws UsageError if its plan is invalid, for example because a
 * user edited it.
 */
function adaptPlan(scenario: Scenario, failure: Failure, file: string): Failure {
  const invalid = (why: string): UsageError => new UsageError(`invalid plan for ${scenario.name} in ${file}: ${why}`);
  let built: Stoppable<Failure>;
  try {
    built = runStoppable(() => adaptFailure(scenario, failure), MAX_BUILD_MILLIS);
  } catch (error) {
    throw invalid(error instanceof ScenarioError ? error.problem : describeError(error));
  }
  if (built.end !== 'done') throw invalid(`setting up the run took more than ${MAX_BUILD_MILLIS / 1_000} s`);
  return built.result;
}
