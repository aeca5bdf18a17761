/** Turns a recording into steps. They hand their requests to the test process, which sends them. */
import { baseDirectoryOf, noteInput } from '@barksim/processes';
import { projectMap } from '@barksim/processes/current-project';
import { checkArguments, rememberCaller } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import type { Step, StepContext } from '../workload/test-options.ts';
import type { LinkedExchange } from './link.ts';
import { loadRecording, type Recording, type RecordingOptions } from './recording.ts';

/** The requests of one route. */
export interface RecordedStep {
  readonly recording: Recording;
  readonly exchanges: readonly LinkedExchange[];
}

export const REPLAY = Symbol('replay');

/** The argument that the test process gives to each step. */
export interface ReplayContext extends StepContext {
  /** Gets undefined if the recording is missing. */
  readonly [REPLAY]: (step: RecordedStep | undefined) => Promise<void>;
}

const recordedSteps = new WeakMap<Step, RecordedStep>();
/** By the arguments of `recordedRequests`. Undefined if the file is missing. */
const loaded = projectMap<string, Recording | undefined>();
/** The absolute paths of the rows that `barksim record` may write. Only set while it loads scenarios. */
let awaitedRows: readonly string[] | undefined;

/**
 * Returns a workload with a step for each route of a HAR file, such as one of `barksim record`. Tokens, cookies and ids flow
 * from replies into later requests. `file` is relative to the nearest directory with a `package.json`. Throws ScenarioError
 * if the file or an option is invalid. While the file is missing, the scenario runs, but does not pass.
 *
 * @example
 * import { recordedRequests } from 'barksim';
 *
 * const workload = recordedRequests('sim/service.har', { baseUrl: 'http://service:3000' });
 */
export function recordedRequests(file: string, options: RecordingOptions): Record<string, Step> {
  const base = baseDirectoryOf(recordedRequests);
  const recording = checkArguments(rememberCaller(recordedRequests), () =>
    withoutGuards(() => loadRecording(file, options, base)),
  );
  loaded.set(JSON.stringify([file, options]), recording);
  return recording === undefined ? awaitingSteps(file) : stepsOf(recording);
}

/** For `barksim record`. While `load` runs, a database may name one of `rowsFiles` although it is missing. */
export async function allowingMissingRows<Result>(
  rowsFiles: readonly string[],
  load: () => Promise<Result>,
): Promise<Result> {
  awaitedRows = rowsFiles;
  try {
    return await load();
  } finally {
    awaitedRows = undefined;
  }
}

/** Whether `barksim record` is about to write the rows at this absolute path. */
export function isAwaitedRowsFile(file: string): boolean {
  return awaitedRows?.includes(file) === true;
}

/** Returns the steps that an earlier call of `recordedRequests` with these arguments has loaded, if there was one. */
export type RecallSteps = (file: string, options: RecordingOptions) => Record<string, Step> | undefined;

/** Call this when a scenario is defined. Another package may use the same relative path later. */
export function rememberRecordings(): RecallSteps {
  const known = new Map(loaded);
  return (file, options) => {
    const key = JSON.stringify([file, options]);
    const recording = known.get(key);
    if (recording === undefined) return known.has(key) ? awaitingSteps(file) : undefined;
    noteInput('bytes', recording.file);
    return stepsOf(recording);
  };
}

/** Returns those steps of a workload that `recordedRequests` has made, by name. */
export function recordedStepsIn(workload: Readonly<Record<string, Step>> = {}): Map<string, RecordedStep> {
  const entries = Object.entries(workload).filter(([, step]) => recordedSteps.has(step));
  return new Map(entries.map(([name, step]) => [name, recordedSteps.get(step)!]));
}

/** A step that does nothing keeps a scenario from passing. */
function awaitingSteps(file: string): Record<string, Step> {
  return { [file]: (context) => (context as ReplayContext)[REPLAY](undefined) };
}

function stepsOf(recording: Recording): Record<string, Step> {
  const steps = [...new Set(recording.exchanges.map(({ route }) => route))].map((route) => {
    const recorded = { recording, exchanges: recording.exchanges.filter((each) => each.route === route) };
    const step: Step = (context) => (context as ReplayContext)[REPLAY](recorded);
    recordedSteps.set(step, recorded);
    return [route, step];
  });
  return Object.fromEntries(steps);
}
