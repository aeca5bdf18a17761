/** The main loop of the line debugger's thread. It blocks while waiting for a request, even in mid-event. */
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { callFromEventLoop, Timeline, type Scenario } from '@barksim/sim-core';
import { recordHandlers } from './handler-recorder.ts';
import { LineAnswers, type Answer } from './line-answers.ts';
import {
  SIGNAL,
  type LineReply,
  type LineRequest,
  type ThreadData,
  type ThreadRun,
  type TracingData,
} from './line-protocol.ts';
import { CanceledError, LineError, type LineProgress } from './line-types.ts';
import { Inspector, type Pause } from './pause.ts';
import { StopLogger } from './stop-logger.ts';
import { replayTo, type ReplayClient } from './replayer.ts';
import type { StopTracker } from './stop-tracker.ts';
import { RunNodes } from '../model/run-nodes.ts';

// Keep the originals, because a run patches these functions.
const { wait, load } = Atomics;
const { now } = Date;
const receive = receiveMessageOnPort;
const exit = process.exit.bind(process);

const PROGRESS_MILLIS = 200;

/** Whether this thread was started by `traceHandlers`, in which case user code must be instrumented to track reads. */
export function isTracingThread(): boolean {
  return 'tracedEvents' in workerData;
}

/** Serves the `LineDebugger` or `traceHandlers` call that started this thread, then exits the thread. */
export async function serveLines(
  tracker: StopTracker,
  findScenario: (catalogUrl: string, name: string) => Promise<Scenario | undefined>,
): Promise<void> {
  const data = workerData as ThreadRun;
  const server = isTracingThread() ? undefined : new LineServer(data as ThreadData);
  server?.report({ phase: 'loading', event: 0, lastEvent: 0 });
  const scenario = await findScenario(data.catalogUrl, data.scenario);
  if (scenario === undefined) throw new Error(`the scenario ${data.scenario} no longer exists`);
  await callFromEventLoop(() => {
    if (server !== undefined) server.serve(scenario, tracker);
    else parentPort!.postMessage(recordHandlers(scenario, tracker, data as TracingData), []);
  });
  exit(0);
}

class LineServer implements ReplayClient {
  readonly #data: ThreadData;
  #answers!: LineAnswers;
  #request: LineRequest | undefined;
  #answer: Answer<unknown> | undefined;
  /** The index of the statement at which the current request needs the run paused. */
  #wanted: number | undefined;
  #lastId = 0;
  #reportedAtMillis = 0;

  constructor(data: ThreadData) {
    this.#data = data;
  }

  serve(scenario: Scenario, tracker: StopTracker): void {
    const { seed, options, fingerprint } = this.#data;
    const timeline = new Timeline(scenario, seed, options);
    if (timeline.fingerprint !== fingerprint)
      throw new Error('the replay differs from the original run. If you changed a file, restart the debugger');
    const lastEvent = timeline.totalEvents;
    // Canceling a request doesn't interrupt indexing, because the next request needs the index too.
    const onEvent = (event: number): void => this.report({ phase: 'indexing', event, lastEvent });
    const stopLog = new StopLogger(tracker).run(timeline, onEvent);
    const nodes = new RunNodes(scenario, timeline.plan, timeline.bug);
    const run = { timeline, stopLog, tracker, nodes, inspector: new Inspector() };
    this.#answers = new LineAnswers(run);
    for (let wanted = this.#work(); wanted !== undefined; wanted = this.#work()) {
      try {
        replayTo(run, wanted, this);
      } catch (error) {
        this.#fail(error);
      }
    }
  }

  onPause(pause: Pause): number | undefined {
    return this.#work(pause);
  }

  onEvent(event: number, lastEvent: number): void {
    this.#checkCanceled();
    this.report({ phase: 'replaying', event, lastEvent });
  }

  report(progress: LineProgress): void {
    if (now() - this.#reportedAtMillis < PROGRESS_MILLIS) return;
    this.#reportedAtMillis = now();
    this.#post({ progress });
  }

  /** Handles requests until one needs the run paused elsewhere. Returns that position, or undefined after `close`. */
  #work(pause?: Pause): number | undefined {
    for (;;) {
      const request = (this.#request ??= this.#receive());
      if (request.name === 'close') return undefined;
      if (this.#answer === undefined) {
        this.#answer = Reflect.apply(this.#answers[request.name as keyof LineAnswers], this.#answers, request.operands);
        this.#continue(undefined);
      } else if (pause !== undefined && this.#wanted === pause.stop && !pause.isSpoiled) this.#continue(pause);
      else return this.#wanted;
    }
  }

  #continue(reached: Pause | undefined): void {
    try {
      this.#checkCanceled();
      const { done, value } = this.#answer!.next(reached);
      if (done === true) this.#end({ id: this.#lastId, result: value });
      else this.#wanted = value;
    } catch (error) {
      this.#fail(error);
    }
  }

  #checkCanceled(): void {
    if (load(this.#data.signals, SIGNAL.canceled) >= this.#lastId) throw new CanceledError('canceled');
  }

  #fail(error: unknown): void {
    if (!(error instanceof LineError)) throw error;
    this.#end({ id: this.#lastId, problem: error.message });
  }

  #end(reply: LineReply): void {
    this.#post(reply);
    this.#request = this.#answer = this.#wanted = undefined;
  }

  #receive(): LineRequest {
    const { signals, port } = this.#data;
    while (load(signals, SIGNAL.sent) === this.#lastId) wait(signals, SIGNAL.sent, this.#lastId);
    const request = receive(port)!.message as LineRequest;
    this.#lastId = request.id;
    this.#reportedAtMillis = now();
    return request;
  }

  #post(reply: LineReply): void {
    this.#data.port.postMessage(reply, []);
  }
}
