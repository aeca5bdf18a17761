/**
 * Steps forward and backward through a run line by line, and reads variables. Used by the terminal and by editors.
 *
 * The cursor holds the position: `cursor.position` is the event and `cursor.stop` is the line within it. Moving the
 * cursor to an event clears the line. From there, stepping forward goes to the event's first line, and stepping back
 * goes to its last. If `cursor.focus` is set, the first request that needs a line moves to the line that the failure
 * report points to.
 *
 * The run executes on a worker thread, which starts on the first request. Requests are handled in order. They reject
 * with `LineError` on bad input, and with `CanceledError` after `cancel`.
 */
import fs from 'node:fs';
import { basename } from 'node:path';
import { MessageChannel, type MessagePort, type Worker } from 'node:worker_threads';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { DebugTarget } from '../target.ts';
import type { Answer, LineAnswers } from './line-answers.ts';
import { SIGNAL, type Arrival, type LineReply, type LineRequest, type Position } from './line-protocol.ts';
import {
  CanceledError,
  LineError,
  type BreakpointRequest,
  type Direction,
  type LineBreakpoint,
  type LineFrame,
  type LineProgress,
  type MoveResult,
  type StepKind,
} from './line-types.ts';
import { startThread } from './start-thread.ts';

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  readonly ended: Promise<unknown>;
}

/** How long to wait for the thread to exit cleanly, which also stops any real servers it started. */
const CLOSE_MILLIS = 2_000;

/** Formats a progress line for the terminal. */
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
  readonly #pending = new Map<number, PromiseWithResolvers<any>>();
  readonly #breakpoints = new Map<string, readonly LineBreakpoint[]>();
  /** Resolves when all queued navigation requests have finished. */
  #moves: Promise<unknown> = Promise.resolve();
  readonly #openedAtMillis = Date.now();
  #cancelCount = 0;
  #thread: Thread | undefined;
  /** The error that all requests reject with once the thread has exited. */
  #failure: LineError | undefined;

  constructor(target: DebugTarget, cursor: DebugCursor) {
    this.#target = target;
    this.#cursor = cursor;
  }

  /** Whether a worker thread can load the scenario. If not, all requests reject. */
  get isAvailable(): boolean {
    return this.#target.lineSource !== undefined;
  }

  /** Whether the debugger is at the event that the failure report points to, but has yet to find its source line. */
  get needsFocusLine(): boolean {
    const { focus, model } = this.#cursor;
    if (focus === undefined || focus.place !== undefined) return false;
    return this.isAvailable && !model.nodes.blackBoxes.includes(focus.node);
  }

  /** All breakpoints, ordered by id. */
  get breakpoints(): LineBreakpoint[] {
    return [...this.#breakpoints.values()].flat().sort((one, other) => one.id - other.id);
  }

  /** Replaces the breakpoints in the file at the absolute `path`. Returns one breakpoint per request. */
  async setBreakpoints(path: string, requests: readonly BreakpointRequest[]): Promise<LineBreakpoint[]> {
    const file = realPathOf(path);
    const breakpoints = await this.request('setBreakpoints', file, requests);
    this.#breakpoints.set(file, breakpoints);
    return breakpoints;
  }

  /** Takes one step. Ignores breakpoints, so that it doesn't jump into a concurrent request. */
  step(kind: StepKind, direction: Direction): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      return this.request('step', this.#position, kind, direction);
    });
  }

  /**
   * Moves to the next or previous breakpoint, or to the end of `limitEvent` if there is none. The limit defaults to the
   * violation if that is still ahead, and otherwise to the end or start of the run.
   */
  resume(direction: Direction, limitEvent?: number): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      const limit = limitEvent ?? this.#defaultLimit(direction);
      const arrival = await this.request('resume', this.#position, direction, limit);
      if (arrival.reason === 'limit') this.#cursor.moveTo(limit);
      return arrival;
    });
  }

  /** Moves to an event's first or last line. If it runs no user code, stops at the event itself with reason `limit`. */
  goToEvent(event: number, end: 'first' | 'last'): Promise<MoveResult> {
    return this.#move(async () => {
      const arrival = await this.request('goToEvent', event, end);
      if (arrival.reason === 'limit') this.#cursor.moveTo(event);
      return arrival;
    });
  }

  /** Moves to an executed statement, identified by its `LineStop.index`. */
  goToStop(index: number): Promise<MoveResult> {
    return this.#move(() => this.request('goToStop', index));
  }

  /** Moves to the line that the failure report points to. If it only names an event, moves to its handler's start. */
  goToFocus(): Promise<MoveResult> {
    return this.#move(async () => {
      await this.#enterFocus();
      return { reason: 'step', breakpoints: [], logs: [] };
    });
  }

  /** Returns the current line and the lines that led to it, even on other nodes. Empty if no line is selected. */
  async stack(): Promise<LineFrame[]> {
    if (this.#cursor.focus !== undefined) await this.goToFocus();
    const { stop } = this.#cursor;
    return stop === undefined ? [] : this.request('stack', stop.index);
  }

  /** Immediately rejects all pending requests. */
  cancel(): void {
    this.#cancelCount += 1;
    Atomics.store(this.#signals, SIGNAL.canceled, Atomics.load(this.#signals, SIGNAL.sent));
    this.#rejectAll(new CanceledError('canceled'));
  }

  /** Stops the thread. Even without this call, an idle thread doesn't keep the process alive. */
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

  async #enterFocus(): Promise<void> {
    const { focus } = this.#cursor;
    if (focus === undefined) return;
    const place = focus.place && { ...focus.place, file: realPathOf(focus.place.file) };
    const { stop } = await this.request('goToFocus', { ...focus, ...(place && { place }) });
    // The user might have moved to another event in the meantime.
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

  /** Queues a navigation request, so that it starts from wherever the previous one ended. */
  #move(request: () => Promise<Arrival>): Promise<MoveResult> {
    const cancelCount = this.#cancelCount;
    const moved = this.#moves.then(async () => {
      if (cancelCount !== this.#cancelCount) throw new CanceledError('canceled');
      const { stop, ...result } = await request();
      if (stop === undefined) return result;
      this.#cursor.moveToStop(stop);
      const isEdited = (fs.statSync(stop.file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > this.#openedAtMillis;
      const edit = `${basename(stop.file)} has changed, so line numbers may be off. Restart the debugger.`;
      return isEdited ? { ...result, note: [result.note ?? [], edit].flat().join(' ') } : result;
    });
    this.#moves = moved.catch(() => {});
    return moved;
  }

  /** Asks the thread a question. To move or to set breakpoints, use the methods above, which track the result. */
  async request<Name extends keyof LineAnswers>(
    name: Name,
    ...operands: Parameters<LineAnswers[Name]>
  ): Promise<ReturnType<LineAnswers[Name]> extends Answer<infer Result> ? Result : never> {
    if (this.#failure !== undefined) throw this.#failure;
    const thread = (this.#thread ??= this.#start());
    const id = this.#send(thread, name, operands);
    thread.port.ref();
    return this.#pending.getOrInsert(id, Promise.withResolvers()).promise;
  }

  #send({ port }: Thread, name: keyof LineAnswers | 'close', operands: readonly unknown[]): number {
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
    const ended = new Promise((resolve) => worker.once('exit', resolve)).then(() => fail('the worker thread exited'));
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
