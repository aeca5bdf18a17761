/**
 * A process's timers and immediates. As in Node.js, timers fire by deadline, and then in the order they were set. The
 * engine shuffles simultaneous timers, so each process uses a single host timer for its earliest deadline.
 *
 * A turn of libuv's event loop has three phases: timers, poll (I/O) and check (immediates). Each is a separate event
 * here. `Jitter` varies their timing, and this file keeps them in an order that the real loop could produce.
 */
import type { Micros, TimerId } from '@barksim/sim-core';
import TinyQueue from 'tinyqueue';
import { invalidType } from '../errors/argument-errors.ts';
import { AsyncScope } from './async-scope.ts';
import type { Guest } from './guest.ts';
import { MAX_HICCUP_MICROS, TURN_MICROS } from './jitter.ts';
import { ProcessEnded } from './process-ended.ts';

const MAX_DELAY_MILLIS = 2 ** 31 - 1;

interface Deadline {
  /** The deadline, rounded down to the event loop's millisecond resolution. */
  readonly atMicros: Micros;
  /** The exact time that the program asked for, which is up to a millisecond after `atMicros`. */
  readonly wantedMicros: Micros;
  readonly order: number;
  readonly timer: Timeout;
}

const byDueTime = (left: Deadline, right: Deadline): number =>
  left.atMicros - right.atMicros || left.order - right.order;

/** The timer object returned by `setTimeout` and `setInterval`. */
export class Timeout {
  readonly delayMicros: Micros;
  readonly isInterval: boolean;
  /** When the program set the timer, on the monotonic clock. Doesn't change when an interval repeats. */
  setAtMicros: Micros | undefined = undefined;
  /** Whether the timer belongs to `AbortSignal.timeout`, in which case the program can't clear it. */
  isOfSignal = false;
  /** The timer's callback, or null once the timer is cleared. */
  run: (() => void) | null;
  /** Undefined once the timer has fired for the last time, unless it is refreshed. */
  scope: AsyncScope | undefined = undefined;
  /** When the timer is due, or undefined if it isn't scheduled. */
  deadline: Deadline | undefined = undefined;
  /** Called when the program clears, refreshes, refs or unrefs the timer. */
  onChange: (() => void) | undefined = undefined;
  readonly #timers: GuestTimers;
  #isReferenced = true;

  constructor(timers: GuestTimers, run: () => void, delayMillis: number, isInterval: boolean) {
    this.#timers = timers;
    this.run = run;
    this.isInterval = isInterval;
    // As in Node.js, an invalid delay becomes 1 ms.
    const isValid = delayMillis >= 1 && delayMillis <= MAX_DELAY_MILLIS;
    this.delayMicros = (isValid ? Math.trunc(delayMillis) : 1) * 1_000;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  // As in Node.js, these methods do nothing when called on something that isn't a timer.

  ref(): this {
    if (#isReferenced in this) this.#setReferenced(true);
    return this;
  }

  unref(): this {
    if (#isReferenced in this) this.#setReferenced(false);
    return this;
  }

  #setReferenced(isReferenced: boolean): void {
    if (isReferenced === this.#isReferenced) return;
    this.#isReferenced = isReferenced;
    this.onChange?.();
    if (this.deadline !== undefined) this.#timers.count(isReferenced ? 1 : -1);
  }

  refresh(): this {
    this.onChange?.();
    if (this.run === null) return this;
    this.#timers.beginScope(this);
    this.#timers.arm(this);
    return this;
  }

  close(): this {
    this.#timers.clear(this);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.#timers.idOf(this);
  }

  [Symbol.dispose](): void {
    this.#timers.clear(this);
  }
}

export class Immediate {
  run: (() => void) | null;
  readonly #scope: AsyncScope | undefined;
  #isReferenced = true;

  constructor(run: () => void, scope?: AsyncScope) {
    this.run = run;
    this.#scope = scope;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  ref(): this {
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    return this;
  }

  [Symbol.dispose](): void {
    this.run = null;
    this.#scope?.end();
  }
}

export class GuestTimers {
  readonly #guest: Guest;
  readonly #deadlines = new TinyQueue<Deadline>([], byDueTime);
  #immediates: Immediate[] = [];
  readonly #nativeImmediates: (() => void)[] = [];
  readonly #wakeUpCallbacks: (() => void)[] = [];
  /** The event loop phase that ran last, or `start` before the loop's first iteration. */
  #phase: 'start' | 'timers' | 'poll' | 'check' = 'start';
  /** Whether pending immediates are being delayed by a slow turn of the event loop. */
  #isTurnSlow = false;
  /** Number of armed timers that keep the process running. */
  #referencedCount = 0;
  #lastOrder = 0;
  #running: Timeout | undefined = undefined;
  #hostTimer: TimerId = 0;
  #hostDeadlineMicros: Micros = Infinity;
  /** Timers by numeric id. A timer only gets an id when the program converts it to a number. */
  readonly #byId = new Map<number, Timeout>();

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get hasReferenced(): boolean {
    return this.#referencedCount > 0 || this.#immediates.some((immediate) => immediate.hasRef());
  }

  count(change: 1 | -1): void {
    this.#referencedCount += change;
  }

  setTimer(callback: unknown, delayMillis: number, args: readonly unknown[], isInterval = false): Timeout {
    if (this.#guest.isDead) throw new ProcessEnded();
    if (typeof callback !== 'function') throw invalidType('callback', 'of type function', callback);
    if (delayMillis > MAX_DELAY_MILLIS) {
      const text = `${delayMillis} does not fit into a 32-bit signed integer.\nTimeout duration was set to 1.`;
      this.#guest.process.emitWarning(text, 'TimeoutOverflowWarning');
    }
    const run = (): void => {
      timer.scope!.call(callback, timer, args);
      if (!isInterval && timer.deadline === undefined) this.#endScope(timer);
    };
    const timer: Timeout = new Timeout(this, run, Number(delayMillis), isInterval);
    this.beginScope(timer);
    timer.onChange = this.#guest.listener.onTimerSet?.(timer);
    this.arm(timer);
    return timer;
  }

  setImmediate(callback: unknown, args: readonly unknown[]): Immediate {
    if (this.#guest.isDead) throw new ProcessEnded();
    if (typeof callback !== 'function') throw invalidType('callback', 'of type function', callback);
    const scope = new AsyncScope(this.#guest, 'Immediate');
    const immediate: Immediate = new Immediate(() => scope.callOnce(callback, immediate, args), scope);
    this.#addImmediate(immediate);
    return immediate;
  }

  /** By default, adds an empty immediate that only makes the next check phase run. */
  #addImmediate(immediate = new Immediate(() => {})): void {
    this.#immediates.push(immediate);
    if (this.#immediates.length === 1) this.#scheduleCheck();
  }

  /** Schedules an immediate as Node's native code would: ahead of the program's, and with no ticks in between. */
  setNativeImmediate(callback: () => void): void {
    if (this.#guest.isDead) throw new ProcessEnded();
    this.#nativeImmediates.push(callback);
    this.#addImmediate();
  }

  /** Schedules a callback that doesn't wake the process or keep it running. It waits for the next call of `wakeUp`. */
  runOnWakeUp(callback: () => void): void {
    this.#wakeUpCallbacks.push(callback);
  }

  /** Call this at the start of each event, and before `beforeExit`. */
  wakeUp(): void {
    if (this.#wakeUpCallbacks.length === 0) return;
    this.#guest.enter(() => {
      while (this.#wakeUpCallbacks.length > 0) this.#wakeUpCallbacks.shift()!();
    });
  }

  #runNativeImmediates(): void {
    while (this.#nativeImmediates.length > 0) this.#nativeImmediates.shift()!();
  }

  /** Schedules the event loop phase that runs immediates. It is never delayed if it directly follows I/O. */
  #scheduleCheck(): void {
    const delay = this.#phase === 'poll' ? TURN_MICROS : this.#guest.jitter.turnMicros(this.#phase === 'start');
    this.#isTurnSlow = delay > TURN_MICROS;
    this.#guest.use((host) => host.after(delay, { type: 'setImmediate' }));
  }

  get #nowMicros(): Micros {
    const { eventMicros, leadMicros } = this.#guest.clock;
    return eventMicros + leadMicros;
  }

  arm(timer: Timeout): void {
    this.#disarm(timer);
    this.#lastOrder += 1;
    const wantedMicros = this.#nowMicros + timer.delayMicros;
    const deadline = { atMicros: this.#guest.jitter.tickOf(wantedMicros), wantedMicros, order: this.#lastOrder, timer };
    timer.deadline = deadline;
    if (!timer.isInterval || timer.setAtMicros === undefined) timer.setAtMicros = this.#guest.clock.eventMicros;
    if (timer.hasRef()) this.#referencedCount += 1;
    this.#deadlines.push(deadline);
    if (deadline.atMicros < this.#hostDeadlineMicros) this.#armHost(deadline);
  }

  #disarm(timer: Timeout): void {
    if (timer.deadline === undefined) return;
    timer.deadline = undefined;
    if (timer.hasRef()) this.#referencedCount -= 1;
  }

  /** Captures the current async context for the timer's callback, unless the timer is still pending or running. */
  beginScope(timer: Timeout): void {
    timer.scope ??= new AsyncScope(this.#guest, 'Timeout');
  }

  #endScope(timer: Timeout): void {
    timer.scope?.end();
    timer.scope = undefined;
  }

  #armHost({ atMicros, wantedMicros }: Deadline): void {
    this.#hostDeadlineMicros = atMicros;
    const delay = Math.max(0, this.#guest.jitter.wakeUpMicros(wantedMicros) - this.#guest.clock.eventMicros);
    this.#guest.use((host) => {
      if (!host.resetTimer(this.#hostTimer, delay)) this.#hostTimer = host.after(delay, { type: 'setTimeout' });
    });
  }

  /** Clears a timer, an immediate, or the timer with this id. Ignores everything else, like Node.js. */
  clear(timer: unknown): void {
    if (timer instanceof Immediate) return timer[Symbol.dispose]();
    const timeout = timer instanceof Timeout ? timer : this.#byId.get(Number(timer));
    if (timeout === undefined) return;
    timeout.onChange?.();
    timeout.run = null;
    this.#disarm(timeout);
    this.#endScope(timeout);
    this.#guest.listener.onTimerCleared?.(timeout);
  }

  idOf(timer: Timeout): number {
    for (const [id, known] of this.#byId) if (known === timer) return id;
    const id = this.#byId.size + 1;
    this.#byId.set(id, timer);
    return id;
  }

  /**
   * Call this before an I/O event. After a pause or stall, overdue timers can run ahead of I/O that arrived earlier.
   */
  beginPoll(): void {
    const isHeldUp = this.#hostDeadlineMicros + 1_000 + MAX_HICCUP_MICROS < this.#nowMicros;
    if (isHeldUp && this.#phase !== 'timers' && this.#guest.jitter.resumesWithTimers()) this.#beginTimers();
    this.#phase = 'poll';
    if (this.#isTurnSlow && !this.#guest.isDead) this.#scheduleCheck();
  }

  /** Runs the timers that are due. Called when the engine reaches the process's earliest deadline. */
  fireTimers(): void {
    this.#hostTimer = 0;
    this.#beginTimers();
  }

  /** Runs the pending immediates. If a new event loop iteration is starting, due timers run first. */
  fireImmediates(): void {
    if (this.#immediates.length === 0) return;
    if (this.#isBetweenTurns && this.#hostDeadlineMicros <= this.#nowMicros) this.#runTimers();
    this.#runImmediates();
  }

  get #isBetweenTurns(): boolean {
    return this.#phase === 'start' || this.#phase === 'check';
  }

  /** Finishes the current turn of the event loop, and then runs the timers phase. */
  #beginTimers(): void {
    if (!this.#isBetweenTurns) this.#runImmediates();
    this.#runTimers();
  }

  /** Runs all timers that are due. Timers that they set run in a later event. */
  #runTimers(): void {
    this.#phase = 'timers';
    this.#hostDeadlineMicros = Infinity;
    const now = this.#nowMicros;
    const lastOrder = this.#lastOrder;
    for (let next = this.#earliest(); next !== undefined && !this.#guest.isDead; next = this.#earliest()) {
      if (next.atMicros > now || next.order > lastOrder) {
        if (next.atMicros < this.#hostDeadlineMicros) this.#armHost(next);
        return;
      }
      this.#deadlines.pop();
      this.#fire(next.timer);
    }
  }

  #runImmediates(): void {
    if (this.#nativeImmediates.length > 0) this.#guest.enter(() => this.#runNativeImmediates());
    const due = this.#immediates;
    this.#immediates = [];
    this.#phase = 'check';
    this.#isTurnSlow = false;
    // Any native immediates scheduled from `nextTick` callbacks have to wait for the next turn.
    if (this.#nativeImmediates.length > 0 && !this.#guest.isDead) this.#addImmediate();
    for (const immediate of due) if (immediate.run !== null) this.#guest.enter(immediate.run);
  }

  /** Returns the armed timers, earliest first. */
  list(): Timeout[] {
    return this.#deadlines.data
      .filter((deadline) => deadline.timer.deadline === deadline)
      .sort(byDueTime)
      .map(({ timer }) => timer);
  }

  /** Returns a name for each timer and immediate that keeps the process running. */
  listResources(): string[] {
    const all = new Set([this.#running, ...this.list(), ...this.#immediates]);
    const active = [...all].filter((each) => each?.run && each.hasRef());
    return active.map((each) => (each instanceof Timeout ? 'Timeout' : 'Immediate'));
  }

  #fire(timer: Timeout): void {
    this.#disarm(timer);
    const { run } = timer;
    this.#running = timer;
    this.#guest.listener.onTimerFired?.(timer);
    if (run !== null) this.#guest.enter(run);
    this.#running = undefined;
    if (timer.isInterval && timer.run !== null && timer.deadline === undefined && !this.#guest.isDead) this.arm(timer);
  }

  /** Returns the earliest valid deadline, discarding any left behind by cleared or refreshed timers. */
  #earliest(): Deadline | undefined {
    for (;;) {
      const next = this.#deadlines.peek();
      if (next === undefined || next.timer.deadline === next) return next;
      this.#deadlines.pop();
    }
  }
}
