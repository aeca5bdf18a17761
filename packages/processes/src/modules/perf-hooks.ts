/** `node:perf_hooks`, with the process's own `performance` object and histograms that use virtual time. */
import perfHooks from 'node:perf_hooks';
import { copyModule } from '../confinement/modules.ts';
import type { Guest } from '../guest/guest.ts';

export function createPerfHooks(guest: Guest): object {
  const { performance, PerformanceObserver } = guest.globals!;
  const { eventLoopUtilization, timerify } = performance;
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
 * Returns the delay histogram of an event loop that never lags. A sampling timer would account for most of a run's
 * events, so the samples are filled in whenever the histogram is accessed.
 */
function monitorDelay({ clock }: Guest, intervalMicros: number): object {
  const histogram = perfHooks.createHistogram();
  /** When the next sample is due, or undefined while monitoring is disabled. */
  let nextSampleMicros: number | undefined;
  const enable = (isOn: boolean): boolean => {
    if (isOn === (nextSampleMicros !== undefined)) return false;
    nextSampleMicros = isOn ? clock.eventMicros + intervalMicros : undefined;
    return true;
  };
  const switches: Readonly<Record<PropertyKey, unknown>> = { enable: () => enable(true), disable: () => enable(false) };
  return new Proxy(histogram, {
    get(_histogram, key) {
      while (nextSampleMicros !== undefined && nextSampleMicros <= clock.eventMicros) {
        histogram.record(intervalMicros * 1_000);
        nextSampleMicros += intervalMicros;
      }
      const member: unknown = Object.hasOwn(switches, key) ? switches[key] : Reflect.get(histogram, key);
      return typeof member === 'function' ? member.bind(histogram) : member;
    },
  });
}
