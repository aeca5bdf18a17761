/** Starts the thread that executes a run with stops in its code. */
import { once } from 'node:events';
import { Worker, type MessagePort } from 'node:worker_threads';
import { LATER_EVENTS } from '../model/run-model.ts';
import { RunNodes } from '../model/run-nodes.ts';
import type { DebugTarget } from '../target.ts';
import type { ThreadData, ThreadRun, TracingData } from './line-protocol.ts';
import { LineError, type HandlerTrace } from './line-types.ts';

/** The stack of the main thread has about 1 MB. The stops need a little more than the plain code. */
const STACK_MEGABYTES = 4;

export function startThread(
  { lineSource, scenario, seed, plan, bug, untilMicros }: DebugTarget,
  task: Omit<ThreadData, keyof ThreadRun> | Omit<TracingData, keyof ThreadRun>,
  transferList: MessagePort[] = [],
): Worker {
  if (lineSource === undefined) throw new LineError('this run has no lines: its scenario does not come from a file');
  const options = {
    ...(plan && { plan }),
    ...(bug !== undefined && { bug }),
    ...(untilMicros !== undefined && { untilMicros }),
  };
  const run: ThreadRun = { catalogUrl: lineSource.catalogUrl, scenario: scenario.name, seed, options };
  // The output of the scenario was shown when this thread ran it.
  return new Worker(new URL(lineSource.threadUrl), {
    workerData: { ...run, ...task },
    transferList,
    stdout: true,
    stderr: true,
    resourceLimits: { stackSizeMb: STACK_MEGABYTES },
  });
}

/**
 * Returns the code that runs in the events of a failure's story. Returns none if the story is about a black box, or if
 * the run has another violation by now. Rejects if the thread fails.
 */
export async function traceHandlers(target: DebugTarget): Promise<HandlerTrace[]> {
  const { scenario, plan, bug, story, savedViolation: violation } = target;
  if (story === undefined || violation === undefined) return [];
  const { blackBoxes } = new RunNodes(scenario, plan!, bug);
  if (story.focus ? blackBoxes.includes(story.focus.node) : blackBoxes.length > 0) return [];
  const told = [...story.lines, story.focus ?? violation, story.rival ?? violation];
  const tracedEvents = new Set(told.map(({ eventIndex }) => eventIndex));
  const worker = startThread(target, { violation, laterEvents: LATER_EVENTS, tracedEvents });
  let traces: HandlerTrace[] = [];
  worker.once('message', (result: HandlerTrace[]) => (traces = result));
  await once(worker, 'exit');
  return traces;
}
