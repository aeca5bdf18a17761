/**
 * Records every stop (executed statement) in a run, in order, along with the links between stops. Stepping is
 * implemented as a search in this log.
 *
 * A *stretch* is a part of a function call that runs without an `await`. An index of -1 means "no stop".
 */
import type { Micros } from '@barksim/sim-core';
import { countLeading } from '@barksim/checkers/internal';
import type { LineStop } from '../cursor/debug-cursor.ts';
import type { Direction, LineFrame, StepKind } from './line-types.ts';

/** A growable list of 32-bit integers. It has to be compact, because a run can execute millions of statements. */
export class Column {
  length = 0;
  #values = new Int32Array(1_024);

  /** Appends a value and returns its index. */
  push(value: number): number {
    if (this.length === this.#values.length) {
      const values = new Int32Array(2 * this.length);
      values.set(this.#values);
      this.#values = values;
    }
    this.#values[this.length] = value;
    return this.length++;
  }

  at(index: number): number {
    return this.#values[index]!;
  }

  set(index: number, value: number): void {
    this.#values[index] = value;
  }
}

export interface LoggedFunction {
  readonly file: string;
  readonly functionName: string;
  readonly node: string | undefined;
}

/** Maximum number of async links in a stack. Timer and message chains can reach back to the start of the run. */
const MAX_INDIRECT_LINKS = 12;
const MAX_FRAMES = 200;

export class StopLog {
  // Indexed by stop.
  readonly lines = new Column();
  readonly stretches = new Column();
  /** The previous and next statements executed in the same function call. */
  readonly previous = new Column();
  readonly next = new Column();

  // Indexed by stretch.
  /** Indexes into `functions`. */
  readonly functionIds = new Column();
  readonly firstStretches = new Column();
  /** The statement that the caller was executing, or -1 if there is no caller on the stack. */
  readonly callers = new Column();

  readonly functions: LoggedFunction[] = [];
  /** The function calls whose caller awaited earlier in the same statement, like `format` in `format(await f())`. */
  readonly afterAwaits = new Set<number>();
  /** For code with no caller on the stack, the statement that set its timer or passed it as a callback. */
  readonly schedulers = new Map<number, number>();
  /** For code with no caller on the stack, the statement that sent the message being handled. */
  readonly senders = new Map<number, number>();
  /** Maps each statement that sent messages to the first statement that handled one of them, or to -1. */
  readonly receivers = new Map<number, number>();
  /** The statements that sent a protocol-level request, such as an HTTP request. */
  readonly requests = new Set<number>();

  // Indexed by event.
  readonly firstStops = new Column();
  readonly times: Micros[] = [];

  get length(): number {
    return this.lines.length;
  }

  /** Returns the first statement executed in or after an event, or `length` if there is none. */
  startOf(event: number): number {
    return event < this.firstStops.length ? this.firstStops.at(event) : this.length;
  }

  eventOf(stop: number): number {
    return countLeading(this.firstStops.length, (event) => this.firstStops.at(event) <= stop) - 1;
  }

  functionOf(stop: number): LoggedFunction {
    return this.functions[this.functionIds.at(this.stretches.at(stop))]!;
  }

  describe(index: number): LineStop {
    const event = this.eventOf(index);
    return { index, event, atMicros: this.times[event]!, line: this.lines.at(index), ...this.functionOf(index) };
  }

  /**
   * Returns a line's last execution in or before `event`, or -1. Earlier events matter because a connection pool may
   * send a query well after the line that issued it ran.
   */
  findLine(event: number, place: Pick<LineStop, 'node' | 'file' | 'line'>): number {
    let stop = this.startOf(event + 1) - 1;
    while (stop >= 0 && !(this.lines.at(stop) === place.line && isSameLine(this.describe(stop), place))) stop -= 1;
    return stop;
  }

  /** Returns the first statement that `node` executed in an event, or -1. Several nodes may boot in one event. */
  findFirstOf(event: number, node: string): number {
    for (let stop = this.startOf(event); stop < this.startOf(event + 1); stop += 1)
      if (this.functionOf(stop).node === node) return stop;
    return -1;
  }

  /** Returns the statement that a debugger step from `stop` lands on, or -1. */
  step(stop: number, kind: StepKind, direction: Direction): number {
    if (direction === 'forward') {
      if (kind === 'message') return this.#receiverOf(stop);
      if (kind === 'into') return this.#into(stop);
      return this.#after(kind === 'over' ? stop : this.#lastOfCall(stop));
    }
    if (kind === 'message') return this.#senderOf(stop);
    const previous = this.previous.at(stop);
    if (kind === 'out' || previous < 0) return this.#originOf(stop)?.stop ?? (kind === 'out' ? -1 : stop - 1);
    if (kind === 'over') return previous;
    // Step back into the function that the previous line called, or into the handler whose reply it awaited.
    if (stop - 1 > previous && this.#isAwaitedBy(stop - 1, previous)) return stop - 1;
    const stretch = this.stretches.at(stop);
    const sender = stretch === this.stretches.at(previous) ? undefined : this.senders.get(stretch);
    return sender !== undefined && sender > previous ? sender : previous;
  }

  /** Returns the backtrace at statement `top`, following `await`s, callbacks and messages. */
  stack(top: number): LineFrame[] {
    const frames: LineFrame[] = [{ ...this.describe(top), id: { stop: top, depth: 0 } }];
    for (let indirect = 0; indirect < MAX_INDIRECT_LINKS && frames.length < MAX_FRAMES;) {
      const { index, id, event, atMicros } = frames.at(-1)!;
      const origin = this.#originOf(index);
      if (origin === undefined) break;
      const { stop } = origin;
      // After an `await`, a function's callers are no longer on the real stack.
      const hasWaited = id.depth > 0 && this.afterAwaits.has(this.stretches.at(frames.at(-2)!.index));
      const link = origin.link === 'call' && hasWaited ? 'await' : origin.link;
      if (link !== 'call') indirect += 1;
      const frame = this.describe(stop);
      const moment = link === 'call' && { event, atMicros, id: { ...id, depth: id.depth + 1 } };
      frames.push({ ...frame, link, id: { stop, depth: 0 }, ...moment });
      // Don't keep following a timer that reschedules itself.
      if (link === 'callback' && frames.slice(0, -1).some((each) => isSameLine(each, frame))) break;
    }
    return frames;
  }

  #callerOf(stop: number): number {
    return this.callers.at(this.stretches.at(stop));
  }

  /** Returns the statement that caused the function containing `stop` to run, through a call, callback or message. */
  #originOf(stop: number): { readonly stop: number; readonly link: NonNullable<LineFrame['link']> } | undefined {
    if (this.#callerOf(stop) >= 0) return { stop: this.#callerOf(stop), link: 'call' };
    const first = this.firstStretches.at(this.stretches.at(stop));
    if (this.callers.at(first) >= 0) return { stop: this.callers.at(first), link: 'await' };
    const scheduler = this.schedulers.get(first);
    if (scheduler !== undefined) return { stop: scheduler, link: 'callback' };
    const sender = this.senders.get(first);
    return sender === undefined ? undefined : { stop: sender, link: 'message' };
  }

  #isWithin(stop: number, caller: number): boolean {
    let below = this.#callerOf(stop);
    while (below > caller) below = this.#callerOf(below);
    return below === caller;
  }

  /** Whether `caller` led to `stop` through calls, `await`s or callbacks, without a message in between. */
  #isAwaitedBy(stop: number, caller: number): boolean {
    let origin = this.#originOf(stop);
    while (origin !== undefined && origin.link !== 'message' && origin.stop > caller)
      origin = this.#originOf(origin.stop);
    return origin?.stop === caller && origin.link !== 'message';
  }

  #lastOfCall(stop: number): number {
    let last = stop;
    while (this.next.at(last) >= 0) last = this.next.at(last);
    return last;
  }

  /** Whether a "step over" or "step out" from `stop` would go past the end of this function and all its callers. */
  leavesCallers(stop: number, kind: 'over' | 'out'): boolean {
    return this.#nextOfCallers(kind === 'over' ? stop : this.#lastOfCall(stop)) < 0;
  }

  /** Returns where stepping over `stop` lands. At the end of a handler, that is the next line that any node runs. */
  #after(stop: number): number {
    const own = this.#nextOfCallers(stop);
    if (own >= 0) return own;
    let next = stop + 1;
    while (next < this.length && this.#isAwaitedBy(next, stop)) next += 1;
    return next < this.length ? next : -1;
  }

  /**
   * Returns this function's next statement. If it has none, returns the next statement of its nearest caller that has
   * one, including callers that are awaiting it. Returns -1 if there is no such caller.
   */
  #nextOfCallers(stop: number): number {
    for (let at: number | undefined = stop; at !== undefined;) {
      let next = this.next.at(at);
      // A caller that didn't await has moved on in the meantime.
      while (next >= 0 && next < stop) next = this.next.at(next);
      if (next >= 0) return next;
      const origin = this.#originOf(at);
      const isWaiting = origin !== undefined && this.next.at(origin.stop) > stop;
      // Follow a callback or message only if the line that it came from is still waiting.
      at = origin?.link === 'call' || origin?.link === 'await' || isWaiting ? origin.stop : undefined;
    }
    return -1;
  }

  #into(stop: number): number {
    if (stop + 1 < this.length && this.#callerOf(stop + 1) === stop) return stop + 1;
    const after = this.#after(stop);
    // When a function returns, the calling line might go on to make another call or send a message.
    for (let at = stop; at >= 0; at = this.next.at(at) < 0 ? this.#callerOf(at) : -1) {
      if (stop + 1 < this.length && this.#callerOf(stop + 1) === at) return stop + 1;
      const receiver = this.receivers.get(at) ?? -1;
      if (receiver > stop) return receiver;
    }
    // Look for a callback that a library calls while this line is waiting, such as a transaction body.
    for (const [stretch, scheduler] of this.schedulers) {
      if (scheduler !== stop || this.firstStretches.at(stretch) !== stretch) continue;
      for (let at = stop + 1; at < after; at += 1) if (this.stretches.at(at) === stretch) return at;
    }
    return after;
  }

  /** Returns the statement that handles a message sent by this line or by any function it calls, or -1. */
  #receiverOf(stop: number): number {
    for (let at = stop; at === stop || (at < this.length && this.#isWithin(at, stop)); at += 1) {
      const receiver = this.receivers.get(at) ?? -1;
      if (receiver >= 0) return receiver;
    }
    return -1;
  }

  /**
   * Returns the statement that sent the message being handled, or -1. If a request handler has resumed after a reply
   * (from its database, say), prefers the statement that sent the request.
   */
  #senderOf(stop: number): number {
    const { event } = this.describe(stop);
    const frames = this.stack(stop);
    const sender = frames.find(({ link }) => link === 'message')?.index;
    const bottom = frames.findLast((frame) => frame.event === event && frame.id.stop === stop)!;
    if (sender !== undefined && this.requests.has(sender)) return sender;
    return this.senders.get(this.stretches.at(bottom.index)) ?? sender ?? -1;
  }
}

function isSameLine(one: LineStop, other: Pick<LineStop, 'node' | 'file' | 'line'>): boolean {
  return one.file === other.file && one.line === other.line && one.node === other.node;
}
