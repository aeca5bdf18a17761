/** Starts the worker thread that replays a run with instrumented user code. */
import { once } from 'node:events';
import { Worker, type MessagePort } from 'node:worker_threads';
import { LATER_EVENTS } from '../model/run-model.ts';
import { RunNodes } from '../model/run-nodes.ts';
import type { DebugTarget } from '../target.ts';
import type { ThreadData, ThreadRun, TracingData } from './line-protocol.ts';
import { LineError, type HandlerTrace } from './line-types.ts';

/** The main thread's stack is about 1 MB, and instrumented code needs somewhat more. */
const STACK_MEGABYTES = 4;

export function startThread(
  { lineSource, scenario, seed, plan, bug, untilMicros }: DebugTarget,
  task: Omit<ThreadData, keyof ThreadRun> | Omit<TracingData, keyof ThreadRun>,
  transferList: MessagePort[] = [],
): Worker {
  if (lineSource === undefined) throw new LineError('cannot step by line: the scenario does not come from a file');
  const options = {
    ...(plan && { plan }),
    ...(bug !== undefined && { bug }),
    ...(untilMicros !== undefined && { untilMicros }),
  };
  const run: ThreadRun = { catalogUrl: lineSource.catalogUrl, scenario: scenario.name, seed, options };
  // Discard the worker's output, because the main thread already printed it when it ran the scenario.
  return new Worker(new URL(lineSource.threadUrl), {
    workerData: { ...run, ...task },
    transferList,
    stdout: true,
    stderr: true,
    resourceLimits: { stackSizeMb: STACK_MEGABYTES },
  });
}

/**
 * Traces the code that runs in each event that a failure report shows. Returns an empty list if the report is about a
 * node whose code can't be inspected, or if the violation no longer reproduces. Rejects if the thread fails.
 */
export async function traceHandlers(target: DebugTarget): Promise<HandlerTrace[]> {
  const { scenario, plan, bug, story, savedViolation: violation } = target;
  if (story === undefined || violation === undefined) return [];
  const { blackBoxes } = new RunNodes(scenario, plan!, bug);
  if (story.focus ? blackBoxes.includes(story.focus.node) : blackBoxes.length > 0) return [];
  const shown = [...story.lines, story.focus ?? violation];
  const tracedEvents = new Set(shown.map(({ eventIndex }) => eventIndex));
  const worker = startThread(target, { violation, laterEvents: LATER_EVENTS, tracedEvents });
  let traces: HandlerTrace[] = [];
  worker.once('message', (result: HandlerTrace[]) => (traces = result));
  await once(worker, 'exit');
  return traces;
}
