/** A per-process `performance` object that uses virtual time. Node's own marks would be shared by all processes. */
import { performance, type RecordableHistogram } from 'node:perf_hooks';
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest, GuestGlobals } from '../guest/guest.ts';

interface Entry {
  readonly name: string;
  readonly entryType: 'function' | 'mark' | 'measure';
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

interface ObserveOptions {
  readonly type?: string;
  readonly entryTypes?: readonly string[];
  readonly buffered?: boolean;
}

/** The entry types that a `PerformanceObserver` can't observe, because Node.js times them with the real clock. */
const REFUSED_ENTRY_TYPES: ReadonlySet<string> = new Set(['dns', 'http', 'http2', 'net', 'resource']);

type Observe = (list: object, observer: object) => void;

/** The startup timings are fixed, because startup takes no virtual time. */
const NODE_TIMING = {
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
};

export function createPerformance(guest: Guest): GuestGlobals {
  const timeOrigin = guest.clock.wallMicros() / 1_000;
  const now = (): number => guest.clock.uptimeMicros / 1_000;
  const nodeTiming = toEntry(NODE_TIMING);
  let entries: readonly Entry[] = [];
  const observers = new Set<(entry: Entry) => void>();

  const add = (fields: Entry): Entry => {
    const entry = toEntry(fields);
    // Function entries are delivered to observers but not stored.
    if (entry.entryType !== 'function') entries = [...entries, entry];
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

  function timerify(measured: Function, { histogram }: { readonly histogram?: RecordableHistogram } = {}): Function {
    return function timerified(this: unknown, ...args: unknown[]): unknown {
      const startTime = now();
      const finish = (): void => {
        const duration = now() - startTime;
        histogram?.record(Math.ceil(duration * 1e6));
        add({ name: measured.name, entryType: 'function', startTime, duration, detail: args });
      };
      const result = new.target === undefined ? measured.apply(this, args) : Reflect.construct(measured, args);
      if (typeof result?.finally === 'function') return result.finally(finish);
      finish();
      return result;
    };
  }

  const functions: Readonly<Record<string, unknown>> = {
    now,
    timeOrigin,
    mark: (name: string, { startTime = now(), detail = null }: { startTime?: number; detail?: unknown } = {}) =>
      add({ name, entryType: 'mark', startTime, duration: 0, detail }),
    measure(name: string, from: string | MeasureOptions = {}, to?: string) {
      const { start, end = to, duration, detail = null } = typeof from === 'string' ? { start: from } : from;
      const endsAfterDuration = end === undefined && start !== undefined && duration !== undefined;
      const endTime = endsAfterDuration ? timeOf(start, 0) + duration : timeOf(end, now());
      const startTime = timeOf(start, end !== undefined && duration !== undefined ? endTime - duration : 0);
      return add({ name, entryType: 'measure', startTime, duration: endTime - startTime, detail });
    },
    clearMarks: (name?: string) => clear('mark', name),
    clearMeasures: (name?: string) => clear('measure', name),
    ...readersOf(() => entries),
    timerify,
    // The event loop always appears idle, because running code takes no virtual time.
    eventLoopUtilization(later?: { readonly idle: number }, earlier?: { readonly idle: number }) {
      const idle = earlier === undefined ? now() - (later?.idle ?? 0) : later!.idle - earlier.idle;
      return { idle, active: 0, utilization: 0 };
    },
    markResourceTiming() {},
    nodeTiming,
    toJSON: () => ({ nodeTiming, timeOrigin }),
  };

  class PerformanceObserver {
    static readonly supportedEntryTypes = ['function', 'gc', 'mark', 'measure'];
    readonly #callback: Observe;
    #observed: Entry[] = [];
    #types: readonly string[] = [];
    readonly #listener = (entry: Entry): void => {
      if (!this.#types.includes(entry.entryType)) return;
      if (this.#observed.push(entry) === 1) guest.timers.setImmediate(() => this.#report(), []);
    };

    constructor(callback: Observe) {
      this.#callback = callback;
    }

    /** Starts observing. `type` adds to the observed entry types, while `entryTypes` replaces them. */
    observe({ type, entryTypes = [...this.#types, type!], buffered = false }: ObserveOptions): void {
      const refused = entryTypes.find((each) => REFUSED_ENTRY_TYPES.has(each));
      if (refused !== undefined) notSimulated(`an observer for ${refused} performance entries`)();
      this.#types = entryTypes;
      observers.add(this.#listener);
      for (const entry of entries) if (buffered && entry.entryType === type) this.#listener(entry);
    }

    #report(): void {
      const observed = this.takeRecords();
      const list = readersOf(() => observed);
      if (observed.length > 0) this.#callback(list, this);
    }

    takeRecords(): Entry[] {
      return this.#observed.splice(0);
    }

    disconnect(): void {
      observers.delete(this.#listener);
      this.#types = [];
      this.#observed = [];
    }
  }

  return { performance: Object.create(performance, Object.getOwnPropertyDescriptors(functions)), PerformanceObserver };
}

function toEntry<Fields extends object>(fields: Fields): Fields {
  const toJSON = (): Fields => ({ ...fields });
  return Object.defineProperty(toJSON(), 'toJSON', { value: toJSON, writable: true, configurable: true });
}

function readersOf(readAll: () => readonly Entry[]): object {
  const read = (): Entry[] => readAll().toSorted((left, right) => left.startTime - right.startTime);
  return {
    getEntries: read,
    getEntriesByName: (wanted: string, type?: string) =>
      read().filter(({ name, entryType }) => name === wanted && entryType === (type ?? entryType)),
    getEntriesByType: (type: string) => read().filter(({ entryType }) => entryType === type),
  };
}
