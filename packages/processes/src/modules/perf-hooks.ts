/** `node:perf_hooks`: the `performance` of the process, and histograms in virtual time. */
import perfHooks from 'node:perf_hooks';
import { copyModule } from '../confinement/modules.ts';
import type { Guest, GuestGlobals } from '../guest/guest.ts';

export function createPerfHooks(guest: Guest, { performance, PerformanceObserver }: GuestGlobals): object {
  const { eventLoopUtilization, timerify } = performance as unknown as typeof perfHooks.performance;
  return copyModule(perfHooks, {
    performance,
    PerformanceObserver,
    eventLoopUtilization,
    timerify,
    createHistogram: (options?: perfHooks.CreateHistogramOptions) => createHistogram(guest, options),
    monitorEventLoopDelay: ({ resolution = 10 } = {}) => monitorDelay(guest, resolution * 1_000),
  });
}

function createHistogram({ clock }: Guest, options?: perfHooks.CreateHistogramOptions): object {
  const histogram = perfHooks.createHistogram(options);
  let lastMicros: number | undefined;
  const recordDelta = (): void => {
    const nowMicros = clock.monotonicMicros();
    if (lastMicros !== undefined) histogram.record((nowMicros - lastMicros) * 1_000);
    lastMicros = nowMicros;
  };
  return Object.defineProperty(histogram, 'recordDelta', { value: recordDelta });
}

/**
 * Returns the histogram of an event loop that is never late. A timer for the samples would cause most events of a run, so
 * each use of the histogram adds the samples since the last one.
 */
function monitorDelay({ clock }: Guest, intervalMicros: number): object {
  const histogram = perfHooks.createHistogram();
  /** Undefined while it is disabled. */
  let nextSampleMicros: number | undefined;
  const enable = (isOn: boolean): boolean => {
    if (isOn === (nextSampleMicros !== undefined)) return false;
    nextSampleMicros = isOn ? clock.eventMicros + intervalMicros : undefined;
    return true;
  };
  const switches: Readonly<Record<PropertyKey, unknown>> = { enable: () => enable(true), disable: () => enable(false) };
  return new Proxy(histogram, {
    get(_histogram, key) {
      for (
        ;
        nextSampleMicros !== undefined && nextSampleMicros <= clock.eventMicros;
        nextSampleMicros += intervalMicros
      )
        histogram.record(intervalMicros * 1_000);
      const member: unknown = Object.hasOwn(switches, key) ? switches[key] : Reflect.get(histogram, key);
      return typeof member === 'function' ? member.bind(histogram) : member;
    },
  });
}
