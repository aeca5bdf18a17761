/**
 * Steps through a run by line, forward and back, and reads its variables. The terminal and editors share it.
 *
 * The position is that of the cursor: `cursor.position` is the event, and `cursor.stop` the line within it. Moving the
 * cursor to an event leaves the line. From there, a step forward goes to the first line of that event, and a step back
 * to its last line. At `cursor.focus`, the first request that needs a line goes to that of the focus.
 *
 * A thread executes the run, and starts with the first request. Requests are answered in order. They reject with
 * `LineError` for bad input, and with `CanceledError` after `cancel`.
 */
import fs from 'node:fs';
import { basename } from 'node:path';
import { MessageChannel, type MessagePort, type Worker } from 'node:worker_threads';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { DebugTarget } from '../target.ts';
import {
  SIGNAL,
  type Arrival,
  type LineReply,
  type LineRequest,
  type LineRequests,
  type Position,
} from './line-protocol.ts';
import {
  CanceledError,
  LineError,
  type BreakpointRequest,
  type Direction,
  type Evaluation,
  type FrameId,
  type LineBreakpoint,
  type LineFrame,
  type LineProgress,
  type LineScope,
  type LineVariable,
  type MoveResult,
  type StepKind,
} from './line-types.ts';
import { startThread } from './start-thread.ts';

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  readonly ended: Promise<unknown>;
}

interface Pending {
  resolve(result: any): void;
  reject(error: Error): void;
}

/** Time for the thread to end by itself, which also ends the real servers that it has started. */
const CLOSE_MILLIS = 2_000;

/** Returns a line for a terminal. */
export function describeProgress({ phase, event, lastEvent }: LineProgress): string {
  const what = phase === 'loading' ? 'loading the scenario' : `${phase}: event ${event} of ${lastEvent}`;
  return `${what} (Ctrl-C cancels)`;
}

function realPathOf(path: string): string {
  return fs.existsSync(path) ? fs.realpathSync(path) : path;
}

export class LineDebugger {
  /** Called a few times per second during a slow request. */
  onProgress: ((progress: LineProgress) => void) | undefined;
  readonly #target: DebugTarget;
  readonly #cursor: DebugCursor;
  readonly #signals = new Int32Array(new SharedArrayBuffer(8));
  readonly #pending = new Map<number, Pending>();
  readonly #breakpoints = new Map<string, readonly LineBreakpoint[]>();
  /** Ends when the moves so far have ended. */
  #moves: Promise<unknown> = Promise.resolve();
  readonly #openedAtMillis = Date.now();
  #cancelCount = 0;
  #thread: Thread | undefined;
  /** Set once the thread has ended. */
  #failure: LineError | undefined;

  constructor(target: DebugTarget, cursor: DebugCursor) {
    this.#target = target;
    this.#cursor = cursor;
  }

  /** False if no thread can load the scenario. All requests then reject. */
  get isAvailable(): boolean {
    return this.#target.lineSource !== undefined;
  }

  /** Whether the cursor is at a focus whose line only the thread can find. */
  get needsFocusLine(): boolean {
    const { focus, model } = this.#cursor;
    if (focus === undefined || focus.place !== undefined) return false;
    return this.isAvailable && !model.nodes.blackBoxes.includes(focus.node);
  }

  /** The breakpoints of all files. */
  get breakpoints(): LineBreakpoint[] {
    return [...this.#breakpoints.values()].flat().sort((one, other) => one.id - other.id);
  }

  /** Returns the absolute paths of the files that have stops. */
  files(): Promise<string[]> {
    return this.#request('files');
  }

  /** Whether a breakpoint on this line would ever stop the run. */
  reaches(file: string, line: number): Promise<boolean> {
    return this.#request('reaches', file, line);
  }

  /** Replaces the breakpoints of a file, which is an absolute path. Returns one for each request. */
  async setBreakpoints(path: string, requests: readonly BreakpointRequest[]): Promise<LineBreakpoint[]> {
    const file = realPathOf(path);
    const breakpoints = await this.#request('setBreakpoints', file, requests);
    this.#breakpoints.set(file, breakpoints);
    return breakpoints;
  }

  /** Steps ignore breakpoints, so that they stay within their request. */
  step(kind: StepKind, direction: Direction): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      return this.#request('step', this.#position, kind, direction);
    });
  }

  /**
   * Goes to the next or previous breakpoint. Without one, goes to the end of `limitEvent`. By default, that is the
   * violation if it lies ahead, or else the end or the start of the run.
   */
  resume(direction: Direction, limitEvent?: number): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      const limit = limitEvent ?? this.#defaultLimit(direction);
      const arrival = await this.#request('resume', this.#position, direction, limit);
      if (arrival.reason === 'limit') this.#cursor.moveTo(limit);
      return arrival;
    });
  }

  /** Goes to the first or last line of an event. If it runs none, goes to the event, with the reason `limit`. */
  goToEvent(event: number, end: 'first' | 'last'): Promise<MoveResult> {
    return this.#move(async () => {
      const arrival = await this.#request('goToEvent', event, end);
      if (arrival.reason === 'limit') this.#cursor.moveTo(event);
      return arrival;
    });
  }

  /** Goes to the `index` of a stop, such as that of a frame. */
  goToStop(index: number): Promise<MoveResult> {
    return this.#move(() => this.#request('goToStop', index));
  }

  /** Goes to the line of `cursor.focus`. If it names none, goes to the first line of its handler. */
  goToFocus(): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      return { reason: 'step', breakpoints: [], logs: [] };
    });
  }

  /**
   * Returns the current line, and the lines that have led to it, also on other nodes. Empty if the cursor is at no
   * line.
   */
  async stack(): Promise<LineFrame[]> {
    if (this.#cursor.focus !== undefined) await this.goToFocus();
    const { stop } = this.#cursor;
    return stop === undefined ? [] : this.#request('stack', stop.index);
  }

  /** Returns the scopes of a frame that have variables, innermost first. Default: the top frame. */
  async scopes(frame?: FrameId): Promise<LineScope[]> {
    return this.#request('scopes', frame ?? this.#topFrame);
  }

  /** Returns the variables of a scope, or the parts of a value. Runs no getters. */
  variables(reference: number): Promise<LineVariable[]> {
    return this.#request('variables', reference);
  }

  /** Never changes the run. Rejects with LineError if the expression throws, or if its side effects are refused. */
  async evaluate(expression: string, frame?: FrameId): Promise<Evaluation> {
    return this.#request('evaluate', expression, frame ?? this.#topFrame);
  }

  /** Rejects all requests in progress, at once. */
  cancel(): void {
    this.#cancelCount += 1;
    Atomics.store(this.#signals, SIGNAL.canceled, Atomics.load(this.#signals, SIGNAL.sent));
    this.#rejectAll(new CanceledError('canceled'));
  }

  /** Ends the thread. An idle thread does not keep the process running. */
  async close(): Promise<void> {
    this.cancel();
    const thread = this.#thread;
    const isRunning = thread !== undefined && this.#failure === undefined;
    this.#failure = new CanceledError('the debugger is closed');
    if (!isRunning) return;
    this.#send(thread, 'close', []);
    const timer = setTimeout(() => void thread.worker.terminate(), CLOSE_MILLIS);
    await thread.ended;
    clearTimeout(timer);
  }

  get #position(): Position {
    return { event: this.#cursor.position, stop: this.#cursor.stop?.index };
  }

  get #topFrame(): FrameId {
    const { stop, position } = this.#cursor;
    if (stop === undefined) throw new LineError(`the run is after event ${position}, and at no line: step into it`);
    return { stop: stop.index, depth: 0 };
  }

  async #enterFocus(): Promise<void> {
    const { focus } = this.#cursor;
    if (focus === undefined) return;
    const place = focus.place && { ...focus.place, file: realPathOf(focus.place.file) };
    const { stop } = await this.#request('goToFocus', { ...focus, ...(place && { place }) });
    // The user may have gone to another event meanwhile.
    if (this.#cursor.focus !== focus) return;
    if (stop === undefined) this.#cursor.moveTo(focus.eventIndex);
    else this.#cursor.moveToStop(stop);
  }

  #defaultLimit(direction: Direction): number {
    const { position, stop, end, timeline } = this.#cursor;
    if (direction === 'back') return 0;
    const violation = timeline.violation?.eventIndex ?? end;
    return violation > position || (violation === position && stop !== undefined) ? violation : end;
  }

  /** A move starts from where the one before it has ended. */
  #move(request: () => Promise<Arrival>): Promise<MoveResult> {
    const cancelCount = this.#cancelCount;
    const moved = this.#moves.then(async () => {
      if (cancelCount !== this.#cancelCount) throw new CanceledError('canceled');
      const { stop, ...result } = await request();
      if (stop === undefined) return result;
      this.#cursor.moveToStop(stop);
      const isEdited = (fs.statSync(stop.file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > this.#openedAtMillis;
      const edit = `${basename(stop.file)} has changed since the debugger started, so its lines may be off. Start it again.`;
      return isEdited ? { ...result, note: [result.note ?? [], edit].flat().join(' ') } : result;
    });
    this.#moves = moved.catch(() => {});
    return moved;
  }

  async #request<Name extends keyof LineRequests>(
    name: Name,
    ...operands: Parameters<LineRequests[Name]>
  ): Promise<ReturnType<LineRequests[Name]>> {
    if (this.#failure !== undefined) throw this.#failure;
    const thread = (this.#thread ??= this.#start());
    const id = this.#send(thread, name, operands);
    thread.port.ref();
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  #send({ port }: Thread, name: LineRequest['name'], operands: readonly unknown[]): number {
    const id = Atomics.load(this.#signals, SIGNAL.sent) + 1;
    port.postMessage({ id, name, operands } satisfies LineRequest, []);
    Atomics.store(this.#signals, SIGNAL.sent, id);
    Atomics.notify(this.#signals, SIGNAL.sent);
    return id;
  }

  #start(): Thread {
    const { port1: port, port2 } = new MessageChannel();
    const { fingerprint } = this.#cursor.timeline;
    const worker = startThread(this.#target, { fingerprint, port: port2, signals: this.#signals }, [port2]);
    const fail = (why: string): void =>
      this.#rejectAll((this.#failure ??= new LineError(`cannot step by line: ${why}`)));
    worker.on('error', (error: Error) => fail(error.message));
    const ended = new Promise((resolve) => worker.once('exit', resolve)).then(() => fail('its thread has ended'));
    port.on('message', (reply: LineReply) => this.#receive(reply));
    worker.unref();
    return { worker, port, ended };
  }

  #receive(reply: LineReply): void {
    if ('progress' in reply) {
      if (this.#pending.size > 0) this.onProgress?.(reply.progress);
      return;
    }
    const pending = this.#pending.get(reply.id);
    this.#pending.delete(reply.id);
    if (this.#pending.size === 0) this.#thread?.port.unref();
    if ('problem' in reply) pending?.reject(new LineError(reply.problem));
    else pending?.resolve(reply.result);
  }

  #rejectAll(error: Error): void {
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
    this.#thread?.port.unref();
  }
}
