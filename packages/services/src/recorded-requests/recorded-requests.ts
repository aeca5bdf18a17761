/** Turns a HAR recording into workload steps, one per route. The test process sends the actual requests. */
import { baseDirectoryOf, noteInput } from '@barksim/processes';
import { projectMap } from '@barksim/processes/current-project';
import { checkArguments, rememberCaller } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import type { Step, StepContext } from '../workload/test-options.ts';
import type { LinkedExchange } from './link.ts';
import { loadRecording, type Recording, type RecordingOptions } from './recording.ts';

/** The recorded requests for one route. */
export interface RecordedStep {
  readonly recording: Recording;
  readonly exchanges: readonly LinkedExchange[];
}

export const REPLAY = Symbol('replay');

/** The argument passed to each workload step, plus an internal method for replaying recorded requests. */
export interface ReplayContext extends StepContext {
  /** Replays a step. The argument is undefined if the recording file is missing. */
  readonly [REPLAY]: (step: RecordedStep | undefined) => Promise<void>;
}

const recordedSteps = new WeakMap<Step, RecordedStep>();
/** Loaded recordings, keyed by the arguments to `recordedRequests`. The value is undefined for a missing file. */
const loaded = projectMap<string, Recording | undefined>();
/** Absolute paths of the database fixture files that `barksim record` may write. Only set while it loads scenarios. */
let awaitedRows: readonly string[] | undefined;

/**
 * Returns a workload with one step per route in a HAR file, such as one written by `barksim record`. Tokens, cookies
 * and ids from responses are carried over into later requests. `file` is relative to the nearest directory with a
 * `package.json`. Throws ScenarioError if the file or an option is invalid. If the file doesn't exist yet, the scenario
 * runs but can't pass.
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

/** Runs `load`, letting scenarios name the fixture files `rowsFiles` before `barksim record` has written them. */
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

/** Whether this absolute path is a database fixture file that `barksim record` is about to write. */
export function isAwaitedRowsFile(file: string): boolean {
  return awaitedRows?.includes(file) === true;
}

/** Returns the steps loaded by an earlier `recordedRequests` call with the same arguments, if any. */
export type RecallSteps = (file: string, options: RecordingOptions) => Record<string, Step> | undefined;

/**
 * Returns a lookup for the recordings loaded so far. Call it when a scenario is defined, because recordings are keyed
 * by relative path, and another package may later load a different file under the same path.
 */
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

/** Returns the workload steps that came from `recordedRequests`, keyed by name. */
export function recordedStepsIn(workload: Readonly<Record<string, Step>> = {}): Map<string, RecordedStep> {
  const entries = Object.entries(workload).filter(([, step]) => recordedSteps.has(step));
  return new Map(entries.map(([name, step]) => [name, recordedSteps.get(step)!]));
}

/** Returns a placeholder step for a missing recording. It sends nothing, so the scenario is reported as untested. */
function awaitingSteps(file: string): Record<string, Step> {
  return { [file]: (context) => (context as ReplayContext)[REPLAY](undefined) };
}

function stepsOf(recording: Recording): Record<string, Step> {
  const steps = [...Map.groupBy(recording.exchanges, ({ route }) => route)].map(([route, exchanges]) => {
    const recorded = { recording, exchanges };
    const step: Step = (context) => (context as ReplayContext)[REPLAY](recorded);
    recordedSteps.set(step, recorded);
    return [route, step];
  });
  return Object.fromEntries(steps);
}
