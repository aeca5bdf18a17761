/** `performance` and its marks, in virtual time. Node's own marks belong to all processes. */
import { performance } from 'node:perf_hooks';
import type { Guest } from '../guest/guest.ts';

interface Entry {
  readonly name: string;
  readonly entryType: 'mark' | 'measure';
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

interface MeasureOptions {
  readonly start?: string | number;
  readonly end?: string | number;
  readonly duration?: number;
  readonly detail?: unknown;
}

type Observe = (list: object, observer: PerformanceObserver) => void;

/** A simulated process starts in no time. */
const NODE_TIMING = Object.freeze({
  name: 'node',
  entryType: 'node',
  startTime: 0,
  duration: 0,
  nodeStart: 0,
  v8Start: 0,
  environment: 0,
  bootstrapComplete: 0,
  loopStart: 0,
  loopExit: -1,
  idleTime: 0,
});

/** Returns `performance`, and the class that observes it. */
export function createPerformance(guest: Guest): {
  readonly performance: Performance;
  readonly PerformanceObserver: typeof PerformanceObserver;
} {
  const timeOrigin = guest.clock.wallMicros() / 1_000;
  const now = (): number => guest.clock.uptimeMicros / 1_000;
  let entries: readonly Entry[] = [];
  const observers = new Set<(entry: Entry) => void>();

  const add = (entry: Entry): Entry => {
    entries = [...entries, entry];
    for (const observe of observers) observe(entry);
    return entry;
  };
  const timeOf = (mark: string | number | undefined, otherwise: number): number => {
    if (typeof mark !== 'string') return mark ?? otherwise;
    const entry = entries.findLast(({ name, entryType }) => entryType === 'mark' && name === mark);
    if (entry === undefined) throw new DOMException(`The "${mark}" performance mark has not been set`, 'SyntaxError');
    return entry.startTime;
  };
  const clear = (type: Entry['entryType'], name?: string): void => {
    entries = entries.filter((entry) => entry.entryType !== type || (name !== undefined && entry.name !== name));
  };

  const functions: Readonly<Record<string, unknown>> = {
    now,
    timeOrigin,
    mark: (name: string, { startTime = now(), detail = null }: { startTime?: number; detail?: unknown } = {}) =>
      add({ name, entryType: 'mark', startTime, duration: 0, detail }),
    measure(name: string, from: string | MeasureOptions = {}, to?: string) {
      const { start, end = to, duration, detail = null } = typeof from === 'string' ? { start: from } : from;
      const startTime = timeOf(start, 0);
      return add({
        name,
        entryType: 'measure',
        startTime,
        duration: duration ?? timeOf(end, now()) - startTime,
        detail,
      });
    },
    clearMarks: (name?: string) => clear('mark', name),
    clearMeasures: (name?: string) => clear('measure', name),
    ...readersOf(() => entries),
    // Code takes no virtual time.
    timerify: (measured: unknown) => measured,
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
    markResourceTiming() {},
    nodeTiming: NODE_TIMING,
    toJSON: () => ({ nodeTiming: NODE_TIMING, timeOrigin }),
  };

  class Observer {
    static readonly supportedEntryTypes = ['mark', 'measure'];
    readonly #callback: Observe;
    #observed: Entry[] = [];
    #listener: ((entry: Entry) => void) | undefined = undefined;

    constructor(callback: Observe) {
      this.#callback = callback;
    }

    observe({ type, entryTypes = [type!] }: { type?: string; entryTypes?: readonly string[] }): void {
      this.disconnect();
      this.#listener = (entry) => {
        if (!entryTypes.includes(entry.entryType)) return;
        if (this.#observed.push(entry) === 1) guest.timers.setImmediate(() => this.#report(), []);
      };
      observers.add(this.#listener);
    }

    #report(): void {
      const observed = this.takeRecords();
      if (observed.length > 0)
        this.#callback(
          readersOf(() => observed),
          this as unknown as PerformanceObserver,
        );
    }

    takeRecords(): Entry[] {
      const observed = this.#observed;
      this.#observed = [];
      return observed;
    }

    disconnect(): void {
      if (this.#listener !== undefined) observers.delete(this.#listener);
    }
  }

  return {
    performance: Object.create(performance, Object.getOwnPropertyDescriptors(functions)) as Performance,
    PerformanceObserver: Observer as unknown as typeof PerformanceObserver,
  };
}

function readersOf(read: () => readonly Entry[]): object {
  return {
    getEntries: () => [...read()],
    getEntriesByName: (wanted: string) => read().filter(({ name }) => name === wanted),
    getEntriesByType: (type: string) => read().filter(({ entryType }) => entryType === type),
  };
}
